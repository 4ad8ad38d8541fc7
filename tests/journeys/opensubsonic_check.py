"""Checks recorded answers against the published OpenAPI description of OpenSubsonic.

It runs under Debian's Python, which has jsonschema. Its arguments are the description's folder and
a file with one [method, answer] on each line.
"""

import json
import sys
from pathlib import Path

import jsonschema

# The answers must show every field of these types, but for those that a library cannot fill.
UNFILLED = {
    "Child": {"transcodedContentType", "transcodedSuffix", "averageRating"},
    "AlbumID3": set(),
    "ArtistID3": {"artistImageUrl", "disambiguation"},
    "Playlist": {"comment", "allowedUser", "validUntil"},
    "Share": set(),
}
# These answer with media, or only ever with an error.
UNRECORDED = ("stream download getCoverArt getCaptions hls.m3u8 getTranscodeStream getAvatar "
              "jukeboxControl changePassword reportPlayback").split()
LEFT_OUT = ("Podcast", "Chat", "Radio", "Sonic", "teUser")


def inlined(node, folder, seen):
    """Follows references to other files. A type of UNFILLED notes the fields that it is shown."""
    if isinstance(node, list):
        return [inlined(each, folder, seen) for each in node]
    if not isinstance(node, dict):
        return node
    if "$ref" in node:
        path = folder / node["$ref"]
        schema = inlined(json.loads(path.read_text()), path.parent, seen)
        if path.stem in UNFILLED:
            schema["notes"] = seen.setdefault(path.stem, set(schema["properties"]))
        return schema
    return {key: inlined(value, folder, seen) for key, value in node.items()}


def note_fields(_validator, unseen, instance, _schema):
    unseen -= set(instance) if isinstance(instance, dict) else set()


def main(description, answers):
    checker = jsonschema.validators.extend(jsonschema.Draft7Validator, {"notes": note_fields})
    unseen, validators, succeeded = {}, {}, set()
    for path in (description / "endpoints").glob("*.json"):
        endpoint = json.loads(path.read_text())
        if path.stem not in UNRECORDED and not any(word in path.stem for word in LEFT_OUT):
            response = inlined((endpoint.get("get") or endpoint["post"])["responses"]["200"],
                               path.parent, unseen)
            validators[path.stem] = checker(response["content"]["application/json"]["schema"])
    recorded = [json.loads(line) for line in answers.read_text().splitlines()]
    for method, answer in recorded:
        content = answer["subsonic-response"]
        # The description of this method leaves out the envelope.
        documents = [answer, content] if method == "getTranscodeDecision" else [answer]
        for document in documents:
            validators.get(method, validators["ping"]).validate(document)
        if content["status"] == "ok":
            succeeded.add(method)
    assert succeeded >= validators.keys(), f"never answered: {validators.keys() - succeeded}"
    assert unseen == UNFILLED, f"fields that no answer has: {unseen}"
    print(f"{len(recorded)} answers of {len(validators)} methods")


main(Path(sys.argv[1]), Path(sys.argv[2]))
