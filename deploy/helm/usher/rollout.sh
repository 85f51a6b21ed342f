#!/bin/bash
# Rollout controller: restarts outdated core and shard pods, one at a time and only while all others are ready.
#
# Usage: rollout.sh NAMESPACE SELECTOR. The selector matches both StatefulSets and their pods.
# It keeps no state. It restarts a pod by evicting it, so the disruption budget also orders it with drains of machines.
#
# The StatefulSets use `OnDelete`, so without this controller nothing restarts, and `kubectl rollout status` and `helm
# upgrade --wait` do not follow the restarts. Kubernetes' rolling update ignores disruption budgets and the other
# StatefulSet, and with parallel starts also pods that are down. `OrderedReady` would wait after an outage for a first
# pod that cannot become ready alone. `MaxUnavailableStatefulSet` counts one StatefulSet only, an admission policy needs
# permissions for the whole cluster, and a check in `helm upgrade` misses later failures. Readiness stands in for the
# state of the groups: the controller waits for a pod without votes, and does not see a lost voter without a pod.

credentials=/etc/usher/kubernetes
host=$KUBERNETES_SERVICE_HOST
[[ $host == *:* ]] && host="[$host]"
server=https://$host:$KUBERNETES_SERVICE_PORT
sets=$server/apis/apps/v1/namespaces/$1/statefulsets
pods=$server/api/v1/namespaces/$1/pods
selector=$2

# request URL [OPTION...]. The token is read each time, because Kubernetes renews it.
request() {
  local response
  response=$(curl --silent --show-error --fail-with-body --max-time 20 --noproxy '*' --cacert $credentials/ca.crt \
    --header @<(printf 'Authorization: Bearer %s' "$(< $credentials/token)") "$@") || {
    jq --raw-output .message <<< "$response" >&2
    return 1
  }
  echo "$response"
}

list() {
  request "$1" --get --data-urlencode "labelSelector=$selector"
}

# evict POD UID
evict() {
  request "$pods/$1/eviction" --header 'Content-Type: application/json' --data "$(jq --null-input --arg name "$1" --arg uid "$2" \
    '{apiVersion: "policy/v1", kind: "Eviction", metadata: {name: $name}, deleteOptions: {preconditions: {uid: $uid}}}')" > /dev/null
}

# Reads the list of StatefulSets and the list of pods, and prints the next action.
decide() {
  jq --slurp --raw-output '
    # A restarted node gets its leaderships back within this time.
    def is_available($seconds): .metadata.deletionTimestamp == null
      and any(.status.conditions[]?; .type == "Ready" and .status == "True" and now - (.lastTransitionTime | fromdate) >= $seconds);

    .[0].items as $sets
    | (.[1].items | map({key: .metadata.name, value: .}) | from_entries) as $pods
    | [$sets[] as $set | range($set.spec.replicas) | "\($set.metadata.name)-\(.)" as $name | $pods[$name] | {
        name: $name,
        uid: .metadata.uid,
        is_pending: (.status.phase == "Pending"),
        is_available: is_available($set.spec.minReadySeconds),
        is_outdated: (. != null and .metadata.deletionTimestamp == null
          and .metadata.labels["controller-revision-hash"] != $set.status.updateRevision)
      }]
    | map(select(.is_available | not).name) as $unavailable
    | map(select(.is_outdated)) as $outdated
    | first(
        ($sets[] | select(.status.observedGeneration != .metadata.generation) | "wait \(.metadata.name)"),
        # A pending pod runs no node. One that is only unready may still vote.
        ($outdated | reverse[] | select(.is_pending or $unavailable - [.name] == []) | "evict \(.name) \(.uid)"),
        ($unavailable | select(. != []) | "wait \(join(", "))"),
        "idle"
      )'
}

step() {
  set -euo pipefail
  shopt -s inherit_errexit
  local state next action name uid
  state=$(list "$sets" && list "$pods")
  next=$(decide <<< "$state")
  read -r action name uid <<< "$next"
  case $action in
    evict) evict "$name" "$uid"; echo "restarting $name" ;;
    wait) echo "waiting for ${next#wait }" ;;
    idle) echo "all pods are up to date and ready" ;;
  esac
}

trap exit TERM
while true; do
  # A failed step ends only its subshell. Its error is logged, and the next step begins anew.
  message=$(step 2>&1)
  [[ $message == "${previous-}" ]] || echo "$message"
  previous=$message
  sleep 3
done
