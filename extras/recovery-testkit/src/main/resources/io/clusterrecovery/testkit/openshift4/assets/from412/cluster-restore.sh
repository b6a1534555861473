#!/usr/bin/env bash
# Stand-in for the script that puts a backup in place of this host's etcd, and the manifests that are in
# the backup in place of those of the whole control plane.
#
# cluster-restore.sh DIR
# ETCD_RESTORE_SKIP_MOVE_CP_STATIC_PODS leaves the other pods alone. ETCD_ETCDCTL_RESTORE restores the data
# here and starts the usual pod. ETCD_ETCDCTL_RESTORE_ENABLE_BUMP raises revisions, if etcd can.
# Follows bindata/etcd/cluster-restore.sh of github.com/openshift/cluster-etcd-operator 8892946e2.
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

# Newest by name, each for itself.
last() { ls -vd "$from"/$1 2> /dev/null | tail -n 1 || true; }
from=${1:-}
if [ -z "$from" ] || [ ! -d "$from" ]; then
  echo "Path to the directory containing backup files is required: ./cluster-restore.sh <path-to-backup>"
  echo "The backup directory is expected to be contain two files:"
  echo "        1. etcd snapshot"
  fail "        2. A copy of the Static POD resources at the time of backup"
fi
tar=$(last "static_kuberesources*.tar.gz")
snapshot=$(last "snapshot*.db")
[ -f "$snapshot" ] || fail "etcd snapshot $snapshot does not exist"

take_tools
check_snapshot "$snapshot"

others=(kube-apiserver kube-controller-manager kube-scheduler)
if [ -z "${ETCD_RESTORE_SKIP_MOVE_CP_STATIC_PODS:-}" ]; then
  move_manifests "${others[@]}"
  await_stopped kube-controller-manager kube-apiserver kube-scheduler
fi
move_manifests etcd
await_stopped etcd etcdctl etcd-metrics etcd-readyz
mkdir -p "$aside"
if [ -d "$data/member" ]; then
  if [ -d "$aside/member" ]; then
    echo "removing previous backup $aside/member"
    rm -rf "$aside/member"
  fi
  echo "Moving etcd data-dir $data/member to $aside"
  mv "$data/member" "$aside/"
fi

if [ -n "${ETCD_ETCDCTL_RESTORE:-}" ]; then
  echo "removing etcd data dir..."
  rm -rf "$data"
  echo "starting snapshot restore through etcdctl..."
  etcdutl snapshot restore "$snapshot" --data-dir="$data" || fail "Snapshot restore failed. Aborting!"
  echo "restoring old etcd pod to start etcd again"
  mv "$stopped/etcd-pod.yaml" "$manifests/"
else
  tar -C "$kubernetes" -xzf "$tar" static-pod-resources
  cp -p "$snapshot" "$aside/snapshot.db"
  echo "starting restore-etcd static pod"
  raise=${ETCD_ETCDCTL_RESTORE_ENABLE_BUMP:+true}
  sed "s/ENABLE_BUMP=\"false\"/ENABLE_BUMP=\"${raise:-false}\"/" "$restore_pods/pod.yaml" > "$manifests/.restore"
  mv "$manifests/.restore" "$manifests/etcd-pod.yaml"
fi

[ -z "${ETCD_RESTORE_SKIP_MOVE_CP_STATIC_PODS:-}" ] || exit 0
for pod in "${others[@]}"; do
  path=$(tar -tzf "$tar" | grep "/$pod-pod.yaml\$" | head -n 1) || true
  [ -n "$path" ] || fail "$pod-pod.yaml does not exist in $tar"
  echo "starting $pod-pod.yaml"
  tar -xvf "$tar" --strip-components=2 -C "$manifests/" "$path"
done
