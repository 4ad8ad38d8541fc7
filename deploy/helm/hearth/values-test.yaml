# Manual tests and `hearth stress`: reachable from outside, with the least that works.
environment: test

store: {location: "s3://hearth-test"}
events: {retention: 14d}
export: {enabled: true}
drills: {enabled: true}

directory:
  publicAddress: "$(POD_NAME).{{ .Values.region }}.test.example.net"
  service: {type: LoadBalancer}

superPeer:
  autoscaling: {minReplicas: 1, maxReplicas: 4}

edge:
  domain: homes.test.example.net
  service: {type: LoadBalancer}
  autoscaling: {minReplicas: 1, maxReplicas: 2}
