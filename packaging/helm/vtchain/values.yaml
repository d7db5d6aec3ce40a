# SPDX-License-Identifier: Apache-2.0

# `vtchain net init` writes the next three into kubernetes/values.yaml.
# Each node has name, port, apiPort, probePort, otherPorts, validator and pages.
nodes: []
# How many of the validators may be evicted at a time.
maxUnavailable: 0
# The port of the pages, and their host and walletHost.
pages: {}

image:
  repository: vtchain
  # Empty is the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# Each node is a StatefulSet, so RollingUpdate would restart them all at once.
updateStrategy: OnDelete

storage:
  size: 20Gi
  # A second volume keeps the vote records, which take a few KiB for each chain.
  votesSize: 1Gi
  # Empty is the cluster's default class.
  className: ""

resources:
  requests: {cpu: "1", memory: 2Gi}
  limits: {memory: 2Gi}

# The Service of each node. LoadBalancer lets other organisations reach it.
service:
  type: ClusterIP
  annotations: {}

# The pages. The ingress ends TLS, with the certificate in tlsSecret.
ingress:
  enabled: false
  className: ""
  tlsSecret: ""
  annotations: {}

# The node reads its Secret and writes its volume through the fsGroup.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}

podAnnotations: {}
nodeSelector: {}
tolerations: []
# Empty prefers a different machine for each node.
affinity: {}
extraEnv: []
extraVolumes: []
extraVolumeMounts: []
