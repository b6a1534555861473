# shellcheck shell=sh
# Prints "yes" if cluster-restore.sh, its pod and the restore tool in etcd's image can all raise
# revisions. Argument: the image.
switch=ETCD_ETCDCTL_RESTORE_ENABLE_BUMP
pod=/etc/kubernetes/static-pod-resources/etcd-certs/configmaps/restore-etcd-pod/pod.yaml
grep -qs "$switch" /usr/local/bin/cluster-restore.sh && grep -qs "$switch" "$pod" || exit 0
# The pod takes etcdutl if the image has it.
# shellcheck disable=SC2016
help=$(timeout 30 podman run --rm --network=none --pull=never --entrypoint=/bin/sh "$1" \
  -c '"$(command -v etcdutl || echo etcdctl)" snapshot restore --help' 2>&1 < /dev/null)
case $help in *--bump-revision*--mark-compacted*) echo yes ;; esac
