# k3s, on machines that have their public addresses on an interface. Give this file after that of
# the environment. Start k3s with --disable=traefik, which would hold the ports 80 and 443.
directory:
  # ServiceLB opens a Service's port on every node, so a second directory would find it taken.
  replicas: 1
  service: {type: LoadBalancer}
  storage: {className: local-path}

edge:
  service: {type: LoadBalancer}
