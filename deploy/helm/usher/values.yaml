# The manual of this chart is docs/operators/kubernetes.md.
# Templates must work without the values that were added after 0.4.0: `helm upgrade --reuse-values` keeps those of the first installation.

image:
  # Built from deploy/docker/Dockerfile.
  repository: usher
  # Default: the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  # As in [{name: registry}].
  pullSecrets: []

# Settings of all nodes, as `usher config defaults` describes them. `cluster_id`, `payments` and `trusted_proxies` are required.
# The chart sets roles, ids, addresses, directories and [tls]. Secrets do not belong here, because these values end up in a ConfigMap.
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

# Confirms that these nodes were removed from the cluster, which permits lowering `replicas`. As in [4, 103].
removedNodes: []

# With fronts, the Service sends buyers to them instead of the core nodes: from the first upgrade that finds them ready.
front:
  enabled: false
  # With autoscaling, the minimum. Raise it before a sale opens: buyers arrive faster than pods start.
  replicas: 2
  autoscaling: { enabled: true, maxReplicas: 10, cpuPercent: 60 }
  resources:
    requests: { cpu: "1", memory: 1Gi }
  nodeSelector: {}
  tolerations: []
  # Further keys of `secrets.environment` that fronts get, as in [RUST_LOG].
  variables: []
  # An existing account. Default: the namespace's. Fronts do not get `serviceAccount`, which may have access to the backups.
  serviceAccountName: ""

# The controller that restarts core and shard pods. It has the `nodeSelector` and `tolerations` of `core`.
rollout:
  resources:
    requests: { cpu: 20m, memory: 32Mi }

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

# For core nodes, shard nodes and the exporter. They need no access to the Kubernetes API.
serviceAccount:
  create: false
  # Default: the release's name with `create`, and otherwise the namespace's default account.
  name: ""
  annotations: {}

# For core nodes, shard nodes and fronts, such as the folder that `settings.texts_dir` names.
extraVolumes: []
extraVolumeMounts: []

# For all pods.
podAnnotations: {}
podLabels: {}
priorityClassName: ""

clusterDomain: cluster.local

# For a restore or a recovery. New core and shard pods mount their volumes without starting a node, there are no other pods,
# and `settings.cluster_id` can change.
maintenance: false
