# One developer's cluster on one node. Nothing is reachable from outside, and there is no S3.
environment: dev
logLevel: debug

events: {retention: 7d, flushInterval: 5s, spoolSize: 64MiB}
drills: {enabled: true}

directory:
  storage: {size: 1Gi}
  resources:
    requests: {cpu: 50m, memory: 128Mi}

superPeer:
  publicAddress: $(POD_IP)
  hostPorts: false
  drainSeconds: 10
  autoscaling: {minReplicas: 1, maxReplicas: 2}
  resources:
    requests: {cpu: 50m, memory: 64Mi, ephemeral-storage: 128Mi}

edge:
  domain: hearth.localhost
  lingerSeconds: 0
  drainSeconds: 2
  autoscaling: {minReplicas: 1, maxReplicas: 2}
  resources:
    requests: {cpu: 50m, memory: 64Mi, ephemeral-storage: 256Mi}
