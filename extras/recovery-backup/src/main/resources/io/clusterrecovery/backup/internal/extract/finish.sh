# shellcheck shell=sh
# Finishes the objects of 'recover extract'. Run it after the commands that bring them to the cluster.
# It changes only the objects that have those commands' field manager, and the defaults of such namespaces.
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

stop_if_failed() {
  [ "$failed" = 0 ] || exit 1
}

