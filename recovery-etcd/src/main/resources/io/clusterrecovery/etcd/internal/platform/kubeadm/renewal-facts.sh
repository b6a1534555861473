# shellcheck shell=sh
# Prints kubeadm's minor version, and the authorities whose keys are in the folder $1.
version=$(kubeadm version -o short) || exit
echo "minor=$(printf '%s' "$version" | cut -d . -f 2)"
for authority in ca front-proxy-ca etcd/ca; do
  [ ! -f "$1/$authority.key" ] || echo "signs=$authority"
done
