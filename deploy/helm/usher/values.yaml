# The manual of this chart is docs/operators/kubernetes.md.

image:
  # Built from deploy/docker/Dockerfile.
  repository: usher
  # Default: the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  # As in [{name: registry}].
  pullSecrets: []

# Settings of all nodes, as `usher config defaults` describes them. `cluster_id` and `payments` are required. The chart sets
# roles, ids, addresses, directories and [tls]. Secrets do not belong here, because these values end up in a ConfigMap.
settings: {}

# Names of Secrets that you create.
secrets:
  # Variables of the nodes: USHER_SECRET, and others such as AWS_SECRET_ACCESS_KEY.
  environment: usher-environment
  # ca.pem, and the .pem and .key files of every node, `front` and `reader`.
  tls: usher-tls
  # Optional: files that settings name, mounted at /etc/usher/secrets.
  files: ""

# Pod N of the StatefulSet is node N + 1.
core:
  replicas: 3
  storage: { size: 20Gi, className: "" }
  # A scheduled backup needs as much memory again as the node.
  resources:
    requests: { cpu: "2", memory: 4Gi }
  nodeSelector: {}
  tolerations: []

# Pod N of the StatefulSet is node N + 101.
shard:
  replicas: 0
  storage: { size: 20Gi, className: "" }
  resources:
    requests: { cpu: "2", memory: 2Gi }
  nodeSelector: {}
  tolerations: []

# With fronts, the Service sends buyers to them instead of the core nodes.
front:
  enabled: false
  # With autoscaling, the minimum. Raise it before a sale opens: buyers arrive faster than pods start.
  replicas: 2
  autoscaling: { enabled: true, maxReplicas: 10, cpuPercent: 60 }
  resources:
    requests: { cpu: "1", memory: 1Gi }
  nodeSelector: {}
  tolerations: []

placement:
  # No two core or shard nodes share a machine. Turn it off only for trials.
  separateHosts: true
  # DoNotSchedule enforces an even spread over zones. All machines then need the label topology.kubernetes.io/zone.
  zones: ScheduleAnyway

# Scheduled backups are configured in `settings.backup`.
backup:
  # For backups to a directory: a ReadWriteMany claim, which core nodes mount at /mnt/backups.
  claim: ""

# The export to PostgreSQL.
exporter:
  enabled: false
  # A Secret with the key `url`. Its other keys, such as a root certificate, are files in /etc/usher/postgres too.
  secret: usher-postgres
  extraArgs: []
  resources:
    requests: { cpu: 100m, memory: 256Mi }
  nodeSelector: {}
  tolerations: []

# The Service for buyers.
service:
  type: ClusterIP
  port: 80
  annotations: {}

podAnnotations: {}
clusterDomain: cluster.local

# Core pods mount their volumes without starting a node, and there are no other pods. For a restore or a recovery.
maintenance: false
