#!/bin/bash
# Rollout controller: restarts outdated core and shard pods, one at a time and only while all others are ready (ADR 0120).
#
# Usage: rollout.sh NAMESPACE SELECTOR. The selector matches both StatefulSets and their pods.
# It keeps no state. It restarts a pod by evicting it, so the disruption budget also orders it with drains of machines.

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

# patch SET OPERATIONS
patch() {
  request "$sets/$1?fieldManager=rollout" --request PATCH --header 'Content-Type: application/json-patch+json' --data "$2"
}

# Completes an upgrade from the chart of 0.4.0; see members.yaml.
take_over() {
  local updated
  updated=$(patch "$1" '[{"op": "replace", "path": "/spec/updateStrategy", "value": {"type": "OnDelete"}}]')
  # Gives up the ownership of that field, with which `helm rollback` would conflict.
  patch "$1" "$(jq '.metadata.managedFields | "/metadata/managedFields/\(map(.manager) | index("rollout"))"
    | [{op: "test", path: "\(.)/manager", value: "rollout"}, {op: "remove", path: .}]' <<< "$updated")" > /dev/null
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
        ($sets[] | select(.spec.updateStrategy.type != "OnDelete") | "take-over \(.metadata.name)"),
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
    take-over) take_over "$name"; echo "set the update strategy of $name to OnDelete" ;;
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
