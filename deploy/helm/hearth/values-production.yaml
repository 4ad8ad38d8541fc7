# Two directories in each of three regions survive the loss of a region.
environment: production

store: {location: "s3://hearth-production"}
export: {enabled: true}

directory:
  replicas: 2
  publicAddress: "$(POD_NAME).{{ .Values.region }}.example.net"
  service: {type: LoadBalancer}
  storage: {size: 50Gi}
  resources:
    requests: {cpu: "1", memory: 4Gi}
    limits: {memory: 4Gi}

superPeer:
  drainSeconds: 300
  autoscaling: {minReplicas: 2, maxReplicas: 50, loadPercent: 30}
  resources:
    requests: {cpu: "1", memory: 2Gi}
    limits: {memory: 4Gi}

edge:
  domain: homes.example.net
  drainSeconds: 120
  service: {type: LoadBalancer}
  autoscaling: {minReplicas: 2, maxReplicas: 20, megabitsPerSecond: 600, loadPercent: 60}
  resources:
    requests: {cpu: 500m, memory: 512Mi}
