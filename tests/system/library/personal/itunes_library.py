"""Writes a Library.xml as iTunes does: each value on the line of its key, and `&` as `&#38;`."""

import datetime
import urllib.parse

HEAD = ('<?xml version="1.0" encoding="UTF-8"?>\n<!DOCTYPE plist PUBLIC "-//Apple Computer//DTD '
        'PLIST 1.0//EN" "http://www.apple.com/DTDs/PropertyList-1.0.dtd">\n<plist version="1.0">\n')


def location(path):
    """The URL of a Windows path such as C:/Music/a.mp3, or of a Mac's."""
    return ("file://" if path.startswith("/") else "file://localhost/") + urllib.parse.quote(
        path, safe="/:&+,()")


def element(value):
    if isinstance(value, bool):
        return "<true/>" if value else "<false/>"
    if isinstance(value, int):
        return f"<integer>{value}</integer>"
    if isinstance(value, datetime.datetime):
        return f"<date>{value:%Y-%m-%dT%H:%M:%SZ}</date>"
    if isinstance(value, dict):
        return "\n<dict>\n" + "".join(
            f"\t<key>{key}</key>{element(each)}\n" for key, each in value.items()) + "</dict>"
    if isinstance(value, list):
        return "\n<array>" + "".join(map(element, value)) + "\n</array>" if value else "<array/>"
    return "<string>" + "".join(f"&#{ord(c)};" if c in "&<>" else c for c in value) + "</string>"


def library_xml(tracks, playlists=()):
    """A playlist is a dictionary in which "Playlist Items" lists positions in `tracks`."""
    everything = {"Name": "Library", "Master": True, "Visible": False,
                  "Playlist Items": range(len(tracks))}
    lists = [{**each, "Playlist Items": [{"Track ID": 100 + at} for at in each["Playlist Items"]]}
             for each in (everything, *playlists)]
    return HEAD + element({
        "Major Version": 1, "Application Version": "12.13.2.3",
        "Tracks": {100 + at: {"Track ID": 100 + at, "Track Type": "File", **track}
                   for at, track in enumerate(tracks)},
        "Playlists": lists}) + "\n</plist>\n"
