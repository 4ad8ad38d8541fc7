# The shape of production on smaller machines, for rehearsing upgrades, restores and drills.
environment: stage

store: {location: "s3://hearth-stage"}
events: {retention: 30d}
export: {enabled: true}
drills: {enabled: true}

directory:
  replicas: 2
  publicAddress: "$(POD_NAME).{{ .Values.region }}.stage.example.net"
  service: {type: LoadBalancer}

superPeer:
  autoscaling: {minReplicas: 2, maxReplicas: 4}

edge:
  domain: homes.stage.example.net
  service: {type: LoadBalancer}
  autoscaling: {minReplicas: 2, maxReplicas: 4}
