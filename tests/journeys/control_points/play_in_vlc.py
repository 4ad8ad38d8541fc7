"""play_in_vlc.py RECORDING SERVER TITLE...: VLC discovers, browses and plays."""

import sys
import time

import vlc

POLL_S = 0.1


def wait_until(condition):
    while not condition():
        time.sleep(POLL_S)


def titled(entries):
    return {entry.get_meta(vlc.Meta.Title): entry for entry in entries}


def main(recording, server, *titles):
    instance = vlc.Instance("--aout=afile", f"--audiofile-file={recording}", "--no-audiofile-wav",
                            "--audiofile-format=s16", "--audiofile-channels=1", "--no-video")
    discoverer = instance.media_discoverer_new("upnp")
    discoverer.start()
    wait_until(lambda: server in titled(discoverer.media_list()))
    entry = titled(discoverer.media_list())[server]
    for title in titles:
        entry.parse_with_options(vlc.MediaParseFlag.network, 20_000)
        wait_until(lambda parsed=entry: parsed.get_parsed_status().value)
        children = titled(entry.subitems())
        assert title in children, list(children)
        entry = children[title]
    player = entry.player_new_from_media()
    player.play()
    wait_until(lambda: player.get_state() in (vlc.State.Ended, vlc.State.Error))
    player.stop()
    player.release()


if __name__ == "__main__":
    main(*sys.argv[1:])
