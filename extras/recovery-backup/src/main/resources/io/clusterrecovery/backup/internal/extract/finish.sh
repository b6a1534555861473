# shellcheck shell=sh
# Finishes the objects of 'recover extract'. Run it after the commands that bring them to the cluster.
# It changes the objects that have those commands' field manager, and the defaults of such namespaces.
# After --since, it also corrects objects that are still as the older snapshot has them. It begins with
# the protection of disks. With the argument "first", it ends after that, and after making room for claims.
# With "corrections", it ends before the part that needs all objects. Each part can run again.
failed=0

# KIND NAMESPACE NAME
has_our_manager() {
  managers=$(kubectl get --namespace "$2" --ignore-not-found \
    -o 'jsonpath={.metadata.managedFields[*].manager}' -- "$1" "$3") || failed=1
  case " $managers " in
    *" ${manager:?} "*) return 0 ;;
    *) return 1 ;;
  esac
}

# KIND NAMESPACE NAME PATCH
merge_patch() {
  printf '%s' "$4" | kubectl patch --namespace "$2" --type merge --patch-file /dev/stdin -- "$1" "$3"
}

# A controller fills a new namespace with default objects, often before kubectl can create them.
restore_default() {
  if has_our_manager namespace '' "$2"; then merge_patch "$@" || failed=1; fi
}

# Helm and other tools change or remove only the fields that the API server records as theirs.
restore_managers() {
  if has_our_manager "$@"; then merge_patch "$@" || failed=1; fi
}

# Sets "value"; to nothing if there is no such object. KIND NAMESPACE NAME JSONPATH
read_value() {
  value=$(kubectl get --namespace "$2" --ignore-not-found -o "jsonpath=$4" -- "$1" "$3") || { failed=1 && false; }
}

# KIND NAMESPACE NAME PATCH FIELD UID/VALUE SUBRESOURCE
correct() {
  if read_value "$1" "$2" "$3" "{.metadata.uid}/{$5}" && [ "$value" = "$6" ]; then
    printf '%s' "$4" |
      kubectl patch --namespace "$2" ${7:+"--subresource=$7"} --patch-file /dev/stdin -- "$1" "$3" || failed=1
  fi
}

# Whether a worker's lease is still as the older snapshot has it. NAME LAST-RENEWAL
is_silent() {
  read_value lease kube-node-lease "$1" '{.spec.renewTime}' && [ "${value%%[.Z]*}" = "$2" ]
}

# The pods go first, so that a second run finishes a first that has failed. NAME UID LAST-RENEWAL
remove_node() {
  read_value node '' "$1" '{.metadata.uid}' && [ "$value" = "$2" ] || return 0
  if [ -z "$3" ] || ! is_silent "$1" "$3"; then
    echo "The Node $1 stays: its lease does not show that the worker is gone." >&2
  else
    { kubectl delete pods --all-namespaces --field-selector "spec.nodeName=$1" --force --wait=false &&
      kubectl delete --wait=false -- node "$1" &&
      kubectl delete --namespace kube-node-lease --ignore-not-found -- lease "$1"; } || failed=1
  fi
}

# A pod that its kubelet has not seen again has no container. NAMESPACE NAME UID NODE LAST-RENEWAL
remove_pod() {
  read_value pod "$1" "$2" '{.metadata.uid}' && [ "$value" = "$3" ] || return 0
  if is_silent "$4" "$5"; then
    kubectl delete --namespace "$1" --force --wait=false -- pod "$2" || failed=1
  else
    echo "The pod $1/$2 stays: its kubelet may have started it. Check its disk for a second writer." >&2
  fi
}

# KIND NAME FIELD
retain() {
  if read_value "$1" '' "$2" "{.spec.$3}" && [ -n "$value" ] && [ "$value" != Retain ]; then
    merge_patch "$1" '' "$2" "{\"spec\":{\"$3\":\"Retain\"}}" || failed=1
  fi
}

# Ends a deletion that has begun, so that the newer claim can have the name. NAMESPACE NAME UID
end_claim() {
  if read_value persistentvolumeclaim "$1" "$2" '{.metadata.uid}' && [ "$value" = "$3" ]; then
    merge_patch persistentvolumeclaim "$1" "$2" '{"metadata":{"finalizers":null}}' || failed=1
  fi
}

# Reserves a volume for its newer claim. NAME FORMER-UID PATCH
rebind() {
  if read_value persistentvolume '' "$1" '{.spec.claimRef.uid}' && [ "$value" = "$2" ]; then
    merge_patch persistentvolume '' "$1" "$3" || failed=1
  fi
}

# An operator may keep its only record of a machine or a database there. KIND NAMESPACE NAME PATCH
restore_status() {
  if has_our_manager "$@"; then set_status "$@"; fi
}

set_status() {
  printf '%s' "$4" |
    kubectl patch --namespace "$2" --subresource=status --type merge --patch-file /dev/stdin -- "$1" "$3" || failed=1
}

# NAME OBJECT
create_node() {
  if read_value node '' "$1" '{.metadata.uid}' && [ -z "$value" ]; then
    printf '%s' "$2" | kubectl create -f - || failed=1
  fi
}

stop_if_failed() {
  [ "$failed" = 0 ] || exit 1
}

