apiVersion: v2
name: hearth
description: One region of a Hearth service, with directories, super-peers and edges
type: application
# This is the version of all of Hearth. It stands here because Helm can read it from nowhere else.
version: &release "0.11.0"
appVersion: *release
kubeVersion: ">=1.27.0-0"
