# One release is one region. Install it with the file of an environment, and a file of your own for
# the region: docs/operating/kubernetes.md. Addresses and `edge.domain` may use Helm templates.

# 1 to 16 of a-z, 0-9 and '-'.
region: eu
# A label on every object. The files of the environments set it.
environment: dev

image:
  repository: hearth
  tag: ""      # The default is the chart's appVersion.
  digest: ""   # sha256:...; it wins over the tag.
  pullPolicy: IfNotPresent
  pullSecrets: []

# You create these objects, so that no secret is in a values file or in Helm's history.
clusterConfigMap: hearth-cluster  # cluster.toml, node_list, exports.key.pub, certificates.toml
joinSecret: hearth-join           # the key `token`

logLevel: info
serviceAccount: ""  # Of all pods. You create it; the default is the namespace's.

store:
  location: ""  # s3://BUCKET/PREFIX. Without it, each pod has a folder of its own.
  endpoint: ""  # The URL of an S3 service other than Amazon's.
  region: ""
  # variables: the Secret has AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, and a change needs a restart.
  # file:      its key `credentials` is AWS's credentials file, which may change and hold a token.
  # identity:  there is no Secret, and EKS Pod Identity serves the `serviceAccount`.
  credentials: variables
  secret: hearth-store

events:
  # Empty: 90d, or any longer time that a server of this store has had.
  retention: ""
  flushInterval: 60s
  spoolSize: 1GiB

# A container beside the first directory exports the accounts to the store.
export:
  enabled: false
  intervalSeconds: 900
  offsetSeconds: 0  # Give each region another one, so that their exports take turns.

monitoring:
  annotations: true  # prometheus.io/scrape and prometheus.io/port
  podMonitor:        # Needs the Prometheus Operator.
    enabled: false
    labels: {}

# Lets deploy/drills/kubectl.toml freeze and kill directories and super-peers.
drills:
  enabled: false

directory:
  replicas: 1
  # The host under which other regions and households reach the Service of each pod.
  publicAddress: $(POD_NAME).$(POD_NAMESPACE).svc
  strikeAfter: 2m
  service:
    type: ClusterIP
    annotations: {}
  storage:
    size: 10Gi
    className: ""
  resources:
    requests: {cpu: 250m, memory: 512Mi}
    limits: {memory: 2Gi}
  nodeSelector: {}
  tolerations: []

superPeer:
  # The host under which homes reach this one pod. It may use $(HOST_IP), $(NODE_NAME), $(POD_IP)
  # and $(POD_NAME). A pod starts only when its name resolves.
  publicAddress: $(HOST_IP)
  # Opens the ports 24372 and 24373 on the node, which then runs at most one super-peer.
  # The node tracks every connection to them, so a pod takes at most 3/8 of its nf_conntrack_max
  # in homes. Set kube-proxy's conntrack.min to 1048576: docs/operating/capacity.md.
  hostPorts: true
  drainSeconds: 120
  # What one pod may send, shared fairly among accounts, and the most for one account. Write them
  # like 900Mbit or 12MB/s: docs/operating/quotas.md.
  bandwidth: ""
  accountBandwidth: ""
  autoscaling:
    minReplicas: 2
    maxReplicas: 10
    cpuPercent: 60
    # Also scale at this share of the limits on homes, streams and bandwidth. It needs an adapter
    # that serves hearth_relay_load_ratio as a custom metric. 0 turns it off.
    loadPercent: 0
    extraMetrics: []  # Further entries of the autoscaler's `metrics`.
  resources:
    requests: {cpu: 500m, memory: 512Mi, ephemeral-storage: 2Gi}
    limits: {memory: 2Gi}
  nodeSelector: {}
  tolerations: []

edge:
  domain: homes.example.net
  # A kubernetes.io/tls Secret for the bare domain. Without it, the web site has plain HTTP only.
  tlsSecret: ""
  acmeThumbprint: ""  # Of the ACME account that gets that certificate: docs/operating/edge.md.
  # Addresses or CIDR ranges of a load balancer that sends the PROXY protocol, to both ports.
  trustedProxies: []
  # A deleted pod stays ready for this long before it drains, until load balancers have dropped it.
  lingerSeconds: 60
  drainSeconds: 60
  service:
    type: ClusterIP
    annotations: {}
  autoscaling:
    minReplicas: 2
    maxReplicas: 10
    cpuPercent: 60
    # Also scale at this traffic for each pod, such as 60 % of a node's port, and give each pod a
    # node of its own. It needs an adapter that serves the rate of hearth_edge_bytes_total as the
    # custom metric hearth_edge_bytes. 0 turns it off.
    megabitsPerSecond: 0
    loadPercent: 0  # Likewise for hearth_edge_load_ratio, the share of the limit on connections.
    extraMetrics: []
  resources:
    requests: {cpu: 250m, memory: 256Mi, ephemeral-storage: 2Gi}
    limits: {memory: 1Gi}
  nodeSelector: {}
  tolerations: []
