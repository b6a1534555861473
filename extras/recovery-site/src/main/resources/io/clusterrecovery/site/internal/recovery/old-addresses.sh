# shellcheck shell=sh
# Prints the files that lead to the API and have one of these addresses. Argument: one address a line.
# etcd ignores the founders in its manifest once it has data.
for place in /etc/haproxy /etc/keepalived /etc/nginx /etc/hosts /etc/kubernetes/manifests /etc/kubernetes/*.conf; do
  [ -e "$place" ] || continue
  grep -rlwF --exclude='etcd*.yaml' -e "$1" -- "$place"
  [ $? -le 1 ] || exit 1
done
