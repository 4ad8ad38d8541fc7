# Automated tests. The regions are namespaces of one cluster, and the clients run inside it.
environment: integration

store: {location: "s3://hearth-integration"}
events: {retention: 7d, flushInterval: 5s, spoolSize: 256MiB}
export: {enabled: true, intervalSeconds: 60}
drills: {enabled: true}

directory:
  storage: {size: 2Gi}
  resources:
    requests: {cpu: 100m, memory: 256Mi}

superPeer:
  publicAddress: $(POD_IP)
  hostPorts: false
  autoscaling: {minReplicas: 2, maxReplicas: 3}
  resources:
    requests: {cpu: 100m, memory: 128Mi, ephemeral-storage: 512Mi}

edge:
  domain: homes.integration.test
  drainSeconds: 20
  autoscaling: {minReplicas: 1, maxReplicas: 2}
  resources:
    requests: {cpu: 100m, memory: 128Mi, ephemeral-storage: 512Mi}
