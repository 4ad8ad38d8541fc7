apiVersion: v2
name: hearth
description: One region of a Hearth service, with directories, super-peers and edges
type: application
version: 0.1.0
appVersion: "0.1.0"
kubeVersion: ">=1.27.0-0"
