# shellcheck shell=sh
# Lists the files that the kubelet reads as manifests, and that mention etcd or the API server: all
# whose names do not begin with a dot (pkg/kubelet/config/file.go). Argument: their folder.
for file in "$1"/*; do
  [ ! -f "$file" ] || ! grep -qE 'etcd|kube-apiserver' -- "$file" || echo "${file##*/}"
done
