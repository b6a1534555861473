#!/usr/bin/env bash
# Stand-in for the script that saves a snapshot of this host's etcd, and the manifests it runs by.
#
# cluster-backup.sh [--force] DIR   --force asks nobody whether a rollout is under way
set -eo pipefail
[ "$EUID" -eq 0 ] || { echo "This script must be run as root" && exit 1; }
for needed in etcd.env etcd-common-tools; do
  needed=/etc/kubernetes/static-pod-resources/etcd-certs/configmaps/etcd-scripts/$needed
  if [ ! -f "$needed" ]; then
    echo "required dependencies not found, please ensure this script is run on a node with a functional etcd static pod"
    exit 1
  fi
  # shellcheck disable=SC1090
  . "$needed"
done

dirty=''
if [ "${1:-}" = --force ]; then
  dirty=__POSSIBLY_DIRTY__
  shift
fi
to=${1:-}
if [ -z "$to" ] || [ -f "$to" ]; then
  fail 'Path to backup dir required: ./cluster-backup.sh [--force] <path-to-backup-dir>'
fi
mkdir -p "$to"
date=$(date +%F_%H%M%S)
tar=$to/static_kuberesources_$date$dirty.tar.gz
snapshot=$to/snapshot_$date$dirty.db
trap 'rm -f "$tar" "$snapshot"' ERR

# etcd.env names files as etcd's pod sees them.
if [ ! -f "$ETCDCTL_CACERT" ]; then
  echo "Certificate $ETCDCTL_CACERT is missing. Checking in different directory"
  for each in ETCDCTL_CACERT ETCDCTL_CERT ETCDCTL_KEY; do
    export "$each=${!each/static-pod-certs/static-pod-resources/etcd-certs}"
  done
  [ -f "$ETCDCTL_CACERT" ] || fail "Certificate $ETCDCTL_CACERT is also missing in the second directory. Exiting!"
  echo "Certificate $ETCDCTL_CACERT found!"
fi

still() {
  [ -f "$KUBECONFIG" ] || fail 'Valid kubeconfig is not found in kube-apiserver-certs. Exiting!'
  case $(oc get co "$1" -o 'jsonpath={.status.conditions[?(@.type=="Progressing")].status}' || true) in
    False) ;;
    '') fail "Could not find the status of the $1. Check if the API server is running. Pass the --force flag to skip checks." ;;
    *) fail "Currently the $1 operator is progressing. A reliable backup requires that a rollout is not in progress.  Aborting!" ;;
  esac
}

folders=()
for pod in kube-apiserver kube-controller-manager kube-scheduler etcd; do
  manifest=$manifests/$pod-pod.yaml
  [ -f "$manifest" ] || fail "error finding manifests for the $pod pod. please check if it is running."
  folder=$(grep -o -m 1 "$kubernetes/static-pod-resources/$pod-pod-[0-9]*" "$manifest" | head -n 1) || true
  [ -n "$folder" ] || fail "error finding static-pod-resources for the $pod pod. please check if it is running."
  [ -n "$dirty" ] || still "$pod"
  echo "found latest $pod: $folder"
  folders+=("${folder#"$kubernetes"/}")
done
tar -cpzf "$tar" -C "$kubernetes" "${folders[@]}"
chmod 600 "$tar"

take_tools
ETCDCTL_ENDPOINTS=https://${NODE_NODE_ENVVAR_NAME_IP}:2379 etcdctl snapshot save "$snapshot"
check_snapshot "$snapshot"
echo "snapshot db and kube resources are successfully saved to $to"
