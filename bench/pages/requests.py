"""The requests that are measured. Each has an answer of the same length in both libraries."""

import functools
import itertools
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from library_bench_sync import App
from pages import household
from pages.site import Client, Site

Requests = dict[str, Callable[[], object]]
LONG_PLAYLIST = 200
VIEWS = ("albums artists tracks recent recent-albums photos clips films series episodes next-up "
         "continue history favourites mix top").split()
SMART_RULES = [
    {"all": [{"is": {"playCount": 0}}], "sort": "random", "limit": 100},
    {"all": [{"gt": {"playCount": 0}}], "sort": "-playCount", "limit": 100},
    {"all": [{"inTheLast": {"lastPlayed": 30}}], "sort": "-lastPlayed"},
    {"all": [{"is": {"loved": True}}], "sort": "title"},
    *({"all": [{"is": {"genre": genre}}, {"notInTheLast": {"lastPlayed": 30}}], "sort": "title"}
      for genre in ("Rock", "Jazz", "Classical", "Electronic", "Folk", "Hip-Hop", "Blues", "Pop")),
    *({"all": [{"inTheRange": {"year": [year, year + 4]}}], "sort": "artist"}
      for year in range(1960, 2000, 5))]
FOLDERS = 'upnp:class = "object.container.storageFolder"'
TRACKS = 'upnp:class derivedfrom "object.item.audioItem"'


@dataclass
class Prepared:
    """A request with a step before it that is not measured."""

    prepare: Callable[[], object]
    ask: Callable[[], object]

    def __call__(self) -> object:
        return self.ask()


class Subjects:
    """Gives the owner playlists and a history, and finds the items that the requests name."""

    def __init__(self, site: Site, size: int) -> None:
        api = self.api = site.api
        self.size = size
        self.folders = {each["title"]: each["id"] for each in api("items")["items"]}
        self.camera, self.middle = self.folders["Camera"], household.CAMERA_PHOTOS * size // 2
        self.photos = [each for each in self.children(self.camera, self.middle)
                       if each["kind"] == "image"][:40]
        self.series, self.daily = (api(f"search?view=series&q={name}")["items"][0]["id"]
                                   for name in ("Long+Tale", "Daily+Show"))
        self.episode = self.children(self.children(self.series, 4 * size)[0]["id"])[0]["id"]
        self.album = api("views/albums?offset=50&limit=1")["items"][0]["id"]
        self.songs = [each["id"] for offset in range(0, LONG_PLAYLIST * size, 100)
                      for each in api(f"views/songs?offset={offset}&limit=100")["items"]]
        for playlist in api("views/playlists")["items"]:
            api(f"playlists/{playlist['id']}", "DELETE")
        self.playlist = api("playlists", "POST", {"name": "Long", "items": self.songs})["id"]
        for number, rules in enumerate(SMART_RULES):
            api("playlists", "POST", {"name": f"Smart {number}", "rules": rules})
        for song in self.songs[:50]:
            site.subsonic.play(song)
            site.subsonic.call("star", id=song)
        site.subsonic.play(self.episode)
        self.next_song = itertools.cycle(self.songs[50:]).__next__

    def children(self, parent: str, offset: int = 0) -> Any:
        return self.api(f"items?parent={parent}&offset={offset}&limit=100")["items"]


def api_requests(api: Client, of: Subjects) -> Requests:
    paths = {
        **{f"20 of the view {view}": f"views/{view}?limit=20" for view in VIEWS},
        "100 from the middle of Camera": f"items?parent={of.camera}&offset={of.middle}&limit=100",
        "100 of a long playlist": f"items?parent={of.playlist}&limit=100",
        "100 episodes of a long season":
            f"items?parent={of.children(of.daily)[0]['id']}&limit=100",
        "20 unwatched dramas": "views/films?limit=20&genre=Drama&unwatched=true",
        "20 folders of photos": "views/photos?folders=true&limit=20",
        "a long series": f"items/{of.series}",
        "an album's songs": f"items?parent={of.album}",
        "the queue of Camera, 100": f"items/{of.camera}/queue?limit=100",
        "the queue of Camera from its middle, 100":
            f"items/{of.camera}/queue?limit=100&from={of.photos[0]['id']}",
        "the queue from an episode, 100": f"items/{of.episode}/queue?limit=100",
        "the queue of a long series, 100": f"items/{of.series}/queue?limit=100",
        "the queue of Music, 100": f"items/{of.folders['Music']}/queue?limit=100"}
    # The home keeps the last four searches.
    words = itertools.cycle(("love", "night", "blue", "time", "heart", "live", "song"))
    tiles = [api(f"items/{each['id']}")["thumbnailUrl"] for each in of.photos]
    return {**{name: functools.partial(api, path) for name, path in paths.items()},
            "a search, 20": lambda: api(f"search?q={next(words)}&limit=20"),
            "40 cached tiles of Camera": lambda: [api(url) for url in tiles]}


def subsonic_requests(app: App, of: Subjects) -> Requests:
    def after_a_play(method: str, **parameters: str | int) -> Prepared:
        return Prepared(lambda: app.play(of.next_song()), lambda: app.call(method, **parameters))

    words = itertools.cycle(("love", "night", "blue", "time", "heart", "live", "song"))
    return {
        **{f"20 albums, {kind}": functools.partial(app.call, "getAlbumList2", type=kind, size=20)
           for kind in ("newest", "random", "alphabeticalByName")},
        "a play": lambda: app.play(of.next_song()),
        "recent albums after a play": after_a_play("getAlbumList2", type="recent", size=5),
        "getPlaylists after a play, 20 smart": after_a_play("getPlaylists"),
        "getIndexes": lambda: app.call("getIndexes"),
        "getMusicDirectory of Camera": lambda: app.call("getMusicDirectory", id=of.camera),
        "getAlbum": lambda: app.call("getAlbum", id=of.album),
        "getRandomSongs, 20": lambda: app.call("getRandomSongs", size=20),
        "getSongsByGenre, 20": lambda: app.call("getSongsByGenre", genre="Jazz", count=20),
        "getSimilarSongs, 20": lambda: app.call("getSimilarSongs", id=of.songs[0], count=20),
        "search3": lambda: app.call("search3", query=next(words)),
        "swapping an entry of a long playlist": lambda: app.call(
            "updatePlaylist", playlistId=of.playlist, songIndexToRemove=0,
            songIdToAdd=of.next_song())}


def tv_requests(tv: Client) -> Requests:
    def found(kind: str, words: str) -> Any:
        page = tv(f"Items?recursive=true&includeItemTypes={kind}&searchTerm={words}")
        return page["Items"][0]["Id"]

    films = "Items?recursive=true&includeItemTypes=Movie&limit=100"
    series, playlist = found("Series", "Long+Tale"), found("Playlist", "Long")
    entry = tv(f"Playlists/{playlist}/Items?startIndex=150&limit=1")["Items"][0]["Id"]
    places = itertools.cycle((150, 151))
    paths = {"the libraries": "UserViews", "100 films": f"{films}&sortBy=SortName&startIndex=50",
             "100 random films": f"{films}&sortBy=Random", "Next up": "Shows/NextUp?limit=20",
             "the latest, 20": "Items/Latest?limit=20", "the menu of filters": "Items/Filters",
             "100 episodes of a long series": f"Shows/{series}/Episodes?limit=100",
             "100 of a long playlist": f"Playlists/{playlist}/Items?limit=100"}
    return {**{name: functools.partial(tv, path) for name, path in paths.items()},
            "moving an entry of a long playlist":
                lambda: tv(f"Playlists/{playlist}/Items/{entry}/Move/{next(places)}", "POST")}


def dlna_requests(site: Site, of: Subjects) -> Requests:
    server = site.dlna
    folders = {each.title: each.id for each in server.browse(server.find("Folders").id).objects}

    def empty_the_cache() -> None:
        """The server learns of the play when it lists the playlists, which it never keeps."""
        site.subsonic.play(of.next_song())
        server.browse(playlists, RequestedCount=1)

    def uncached(ask: Callable[..., object], *arguments: str) -> Prepared:
        return Prepared(empty_the_cache, lambda: ask(*arguments, RequestedCount=50))

    playlists = server.find("Playlists").id
    return {"Browse of Camera, 50": uncached(server.browse, folders["Camera"]),
            "Search for tracks, 50": uncached(server.search, TRACKS),
            "Search for tracks in Music, 50": uncached(server.search, TRACKS, folders["Music"]),
            "Search for folders, 50": uncached(server.search, FOLDERS)}


def command_requests(site: Site, of: Subjects) -> Requests:
    path = f"Camera/{of.photos[0]['fileName']}"

    def end_links() -> None:
        for link in site.api("links")["links"]:
            site.api(f"links/{link['id']}", "DELETE")

    return {"link create Camera/FILE":
                Prepared(end_links, lambda: site.command("link", "create", path)),
            "library search": lambda: site.command("library", "search", "Sleeves"),
            "library ls": lambda: site.command("library", "ls"),
            "library status": lambda: site.command("library", "status")}


def all_requests(site: Site, size: int) -> Requests:
    of = Subjects(site, size)
    interfaces = {
        "API": api_requests(site.api, of), "Subsonic": subsonic_requests(site.subsonic, of),
        "TV apps": tv_requests(site.tv), "DLNA": dlna_requests(site, of),
        "command": command_requests(site, of), "gateway, API": api_requests(site.far, of),
        "gateway, Subsonic": subsonic_requests(site.far_subsonic, of)}
    return {f"{interface}: {name}": request for interface, requests in interfaces.items()
            for name, request in requests.items()}
