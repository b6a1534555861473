#!/usr/bin/env bash
# Stand-in for the script that stops etcd on this host, also for later boots.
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

move_manifests etcd
await_stopped etcd etcdctl etcd-metrics etcd-readyz etcd-rev
