"""Uses a server through Sublime Music's own Subsonic adapter, and prints what it saw as JSON."""

import datetime
import hashlib
import json
import pathlib
import sys

import requests
from sublime_music.adapters import AlbumSearchQuery, ConfigurationStore
from sublime_music.adapters.subsonic import SubsonicAdapter


def titles(songs):
    return [song.title for song in songs]


def names(things):
    return [thing.name for thing in things]


def digest(url):
    return hashlib.sha256(requests.get(url).content).hexdigest()


def browse(adapter, album):
    song = album.songs[0]
    folder = adapter.get_directory("root").children[-1]
    cover = requests.get(adapter.get_cover_art_uri(album.cover_art, "http", 100))
    return {
        "artists": {artist.name: names(adapter.get_artist(artist.id).albums)
                    for artist in adapter.get_artists()},
        "songs": titles(album.songs),
        "seconds": adapter.get_song_details(song.id).duration.total_seconds(),
        "genres": names(adapter.get_genres()),
        "folder": titles(adapter.get_directory(folder.id).children),
        "found": titles(adapter.search("cliff").songs),
        "stream": digest(adapter.get_song_stream_uri(song.id)),
        "download": digest(adapter.get_song_file_uri(song.id, ["http"])),
        "cover": cover.headers["content-type"],
    }


def edit(adapter, songs):
    playlist = adapter.create_playlist("Sublime", songs[:2])
    playlist = adapter.update_playlist(playlist.id, name="Renamed", comment="", public=False,
                                       append_song_ids=[songs[2].id])
    adapter.delete_playlist(playlist.id)
    adapter.get_play_queue()
    adapter.save_play_queue([song.id for song in songs], 1, datetime.timedelta(seconds=1.5))
    queue = adapter.get_play_queue()
    adapter.scrobble_song(songs[0])
    return {
        "playlist": [playlist.name, titles(playlist.songs)],
        "playlists": names(adapter.get_playlists()),
        "queue": [len(queue.songs), queue.current_index, queue.position.total_seconds()],
        "recent": names(adapter.get_albums(AlbumSearchQuery(AlbumSearchQuery.Type.RECENT))),
    }


def main(address, user, password):
    config = ConfigurationStore(server_address=address, username=user, verify_cert=True,
                                password=["plaintext", password], salt_auth=True)
    adapter = SubsonicAdapter(config, pathlib.Path.home())
    try:
        albums = adapter.get_albums(AlbumSearchQuery(AlbumSearchQuery.Type.ALPHABETICAL_BY_NAME))
        album = adapter.get_album(next(each.id for each in albums if each.name == "Shore"))
        print(json.dumps({"albums": names(albums), **browse(adapter, album),
                          **edit(adapter, album.songs)}))
    finally:
        adapter.shutdown()


if __name__ == "__main__":
    main(*sys.argv[1:])
