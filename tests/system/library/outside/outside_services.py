"""Stand-ins for TMDB and ListenBrainz, which a home reaches by their real names through a proxy.

The proxy ends TLS itself and forwards nothing, so no request leaves the loopback. TMDB follows its
API's reference, ListenBrainz the validation in its server's `api_tools.py`, and Maloja, below
/apis/maloja, its `apis/listenbrainz.py`.
"""

import functools
import http.server
import json
import re
import ssl
import subprocess
import threading
import time
import urllib.parse
import uuid

from ffmpeg_tools import make

HOSTS = ("api.themoviedb.org", "image.tmdb.org", "api.listenbrainz.org", "scrobble.hearth.test")
API_KEY = "0123456789abcdef0123456789abcdef"
READ_TOKEN = "eyJhbGciOiJIUzI1NiJ9.eyJzY29wZXMiOlsiYXBpX3JlYWQiXX0.c2lnbmF0dXJl"
TOKENS = {"11111111-aaaa-4bbb-8ccc-000000000001": "ann",
          "22222222-aaaa-4bbb-8ccc-000000000002": "ben"}
ANN, BEN = TOKENS
COLOURS = {"red": (255, 0, 0), "green": (0, 128, 0), "blue": (0, 0, 255), "yellow": (255, 255, 0)}


def film(number, title, date, plot, poster=None, **more):
    return {"id": number, "title": title, "original_title": title, "release_date": date,
            "overview": plot, "poster_path": poster and f"/{poster}.jpg", "backdrop_path": None,
            "genres": [], "vote_average": 0, "vote_count": 0, "imdb_id": None, **more}


def episode(number, name, plot, still=None):
    return {"episode_number": number, "name": name, "overview": plot, "air_date": "2020-03-01",
            "still_path": still and f"/{still}.jpg", "crew": [], "guest_stars": []}


FILMS = [
    film(11, "Red Desert", "2021-05-01", "Sand & <wind>.", "red", backdrop_path="/yellow.jpg",
         genres=[{"id": 18, "name": "Drama"}], vote_average=7.84, vote_count=120,
         release_dates={"results": [
             {"iso_3166_1": country, "release_dates": [{"certification": rating}]}
             for country, rating in (("US", "R"), ("DE", "16"))]},
         de={"title": "Rote Wüste", "overview": "Sand und Wind."},
         credits={"cast": [{"name": "Mara Lind", "character": "Ida"}],
                  "crew": [{"name": "Olaf Berg", "job": "Director"}]}),
    film(12, "Red Desert", "1964-09-04", "Fog over a factory.", "blue", imdb_id="tt0058003"),
    film(21, "Twins", "1999-01-01", "Two brothers.", "green", popularity=90),
    film(22, "Twins", "1999-06-01", "Two sisters.", "blue", popularity=1),
    film(31, "Salt & Stone", "2011-01-10", "A quarry.", "missing"),
    film(41, "Unreleased", "", ""),
    *(film(60 + at, "Home" if at % 20 == 0 else f"Home {at}", "", "Walls.") for at in range(21))]
SERIES = [
    {"id": 11, "name": "Harbour Lights", "original_name": "Harbour Lights",
     "first_air_date": "2020-03-01", "overview": "Boats.", "poster_path": "/green.jpg",
     "backdrop_path": "/yellow.jpg", "genres": [{"id": 80, "name": "Crime"}],
     "credits": {"cast": [{"name": "Jon Quay", "character": "Pilot"}], "crew": []},
     "aggregate_credits": {"cast": [{"name": "Eva Pier", "roles": [{"character": "Mate"}]}]},
     "seasons": {1: {"poster_path": "/red.jpg", "episodes": [
         episode(1, "The Storm", "It blows.", "blue"), episode(2, "The Calm", "It stops.")]}}},
    {"id": 52, "name": "Harbour Nights", "original_name": "Harbour Nights",
     "first_air_date": "2018-01-01", "overview": "Bars.", "poster_path": "/blue.jpg",
     "seasons": {}}]


@functools.cache
def colour_of(picture):
    """Names the colour of a picture from the stand-in."""
    pixel = subprocess.run("ffmpeg -v error -i - -s 1x1 -pix_fmt rgb24 -f rawvideo -".split(),
                           input=picture, capture_output=True, check=True).stdout
    return next((name for name, rgb in COLOURS.items()
                 if all(abs(a - b) < 30 for a, b in zip(rgb, pixel, strict=True))), "other")


def tmdb_error(status, code, message):
    return status, {"success": False, "status_code": code, "status_message": message}


def tmdb(path, query, headers):
    if query.get("api_key") != API_KEY and headers["Authorization"] != f"Bearer {READ_TOKEN}":
        return tmdb_error(401, 7, "Invalid API key: You must be granted a valid key.")
    language = query.get("language", "en")[:2]

    def shown(title, *appended):
        translated = {} if language == "en" else title.get(language, {"overview": ""})
        hidden = {"credits", "aggregate_credits", "release_dates", "seasons", "de"} - set(appended)
        return {name: value for name, value in (title | translated).items() if name not in hidden}

    if path == "/3/configuration":
        return 200, {"images": {"secure_base_url": "https://image.tmdb.org/t/p/",
                                "poster_sizes": ["w92", "w500", "w780", "original"],
                                "backdrop_sizes": ["w300", "w1280", "original"],
                                "still_sizes": ["w92", "w300", "original"]}}
    if found := re.fullmatch(r"/3/search/(movie|tv)", path):
        name, date, year = {"movie": ("title", "release_date", "year"),
                            "tv": ("name", "first_air_date", "first_air_date_year")}[found[1]]
        words = set(re.findall(r"\w+", query.get("query", "").lower())) - {"and"}
        results = [shown(each) for each in (FILMS if found[1] == "movie" else SERIES)
                   if words and words <= set(each[name].lower().split())
                   and each[date].startswith(query.get(year, ""))]
        page = int(query.get("page", 1))
        return 200, {"page": page, "results": results[20 * (page - 1):20 * page],
                     "total_pages": (len(results) + 19) // 20, "total_results": len(results)}
    if found := re.fullmatch(r"/3/find/(tt\d+)", path):
        films = [shown(each) for each in FILMS if each["imdb_id"] == found[1]]
        return 200, {"movie_results": films, "tv_results": []}
    if found := re.fullmatch(r"/3/(movie|tv)/(\d+)(?:/season/(\d+))?", path):
        for each in FILMS if found[1] == "movie" else SERIES:
            if each["id"] == int(found[2]) and found[3] is None:
                return 200, shown(each, *query.get("append_to_response", "").split(","))
            if each["id"] == int(found[2]) and int(found[3]) in each["seasons"]:
                return 200, each["seasons"][int(found[3])]
    return tmdb_error(404, 34, "The resource you requested could not be found.")


def is_valid_listen(listen):
    track = listen["track_metadata"]
    info = track.get("additional_info", {})
    try:
        for each in [value for name, value in info.items() if name.endswith("_mbid")] + info.get(
                "artist_mbids", []):
            uuid.UUID(each)
    except ValueError:
        return False
    return (len(listen) == 2 and 1033430400 <= listen["listened_at"] < time.time() + 3600
            and track["track_name"].strip() and track["artist_name"].strip()
            and not {"duration", "duration_ms"} <= set(info) and info.get("duration_ms", 1) > 0
            and len(json.dumps(listen)) <= 10240 and "\\u0000" not in json.dumps(listen))


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def log_message(self, *_):
        pass

    def handle(self):
        try:
            super().handle()
        except OSError:  # The home has refused the certificate, or has stopped.
            pass
        self.connection.close()

    def do_CONNECT(self):
        self.server.tunnels.append(self.path)
        self.send_response(200 if self.path.removesuffix(":443") in HOSTS else 502)
        self.end_headers()
        self.connection = self.server.tls.wrap_socket(self.connection, server_side=True)
        self.rfile, self.wfile = self.connection.makefile("rb"), self.connection.makefile("wb")
        self.close_connection = False

    def do_GET(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        status, answer, *headers = self.server.answer(self.headers["Host"], self.path,
                                                      self.headers, body)
        answer = answer if isinstance(answer, bytes) else json.dumps(answer).encode()
        self.send_response(status)
        for name, value in (("Content-Length", len(answer)), *headers):
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(answer)

    do_POST = do_GET


class OutsideServices(http.server.ThreadingHTTPServer):
    """Give `environment` to a home. `faults` maps a host to a function of the path, which returns
    the status, body and headers to answer with, or None."""

    def __init__(self, folder):
        super().__init__(("127.0.0.1", 0), Handler)
        folder.mkdir()
        certificate, key = folder / "certificate.pem", folder / "key.pem"
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt",
                        "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=Stand-in", "-addext",
                        "subjectAltName=" + ",".join(f"DNS:{host}" for host in HOSTS),
                        "-keyout", key, "-out", certificate], check=True, capture_output=True)
        self.tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self.tls.load_cert_chain(certificate, key)
        self.pictures = {f"{name}.jpg": make(folder / f"{name}.jpg", [f"color={name}:s=200x300"],
                                             "-frames 1").read_bytes() for name in COLOURS}
        proxy = f"http://127.0.0.1:{self.server_port}"
        self.environment = {"https_proxy": proxy, "SSL_CERT_FILE": str(certificate)}
        self.reset()
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()

    def reset(self):
        self.tunnels, self.requests, self.listens, self.faults = [], [], [], {}

    def heard(self, user):
        return [(listen["track_metadata"]["track_name"], listen["listened_at"])
                for name, listen in self.listens if name == user]

    def answer(self, host, target, headers, body):
        parts = urllib.parse.urlsplit(target)
        self.requests.append(f"{host}{urllib.parse.unquote(target)}")
        if fault := self.faults.get(host, lambda _: None)(parts.path):
            return fault
        if host == "api.themoviedb.org":
            return tmdb(parts.path, dict(urllib.parse.parse_qsl(parts.query)), headers)
        if host == "image.tmdb.org":
            assert "Authorization" not in headers and not parts.query
            name = re.sub(r"^/t/p/(w500|w1280|w300)/", "", parts.path)
            return (200, self.pictures[name]) if name in self.pictures else (404, b"Not found")
        if parts.path == "/apis/maloja/1/submit-listens":
            return self.maloja(json.loads(body)["payload"])
        return self.listenbrainz(re.sub(r"^/apis/\w+", "", parts.path), headers, body)

    def maloja(self, listens):
        """Stores Ann's listens one at a time, and stops at the first whose second is taken."""
        for listen in listens:
            title, second = listen["track_metadata"]["track_name"], listen["listened_at"]
            if (title, second) in self.heard("ann"):
                break
            if any(second == taken for _, taken in self.heard("ann")):
                return 409, {"error": "Scrobble with the same timestamp already exists."}
            self.listens.append(("ann", listen))
        return 200, {"status": "ok"}

    def listenbrainz(self, path, headers, body):
        user = TOKENS.get(headers.get("Authorization", "").removeprefix("Token "))
        if path == "/1/validate-token":
            return 200, {"code": 200, "valid": bool(user), **({"user_name": user} if user else {})}
        if path != "/1/submit-listens":
            return 404, {"code": 404, "error": "Not found."}
        if not user:
            return 401, {"code": 401, "error": "Invalid authorization token."}
        sent = json.loads(body)
        most = {"single": 1, "import": 1000}[sent["listen_type"]]
        if not 1 <= len(sent["payload"]) <= most or not all(map(is_valid_listen, sent["payload"])):
            return 400, {"code": 400, "error": "Invalid listen."}
        self.listens += [(user, listen) for listen in sent["payload"]]
        return 200, {"status": "ok"}, ("X-RateLimit-Reset-In", 9)
