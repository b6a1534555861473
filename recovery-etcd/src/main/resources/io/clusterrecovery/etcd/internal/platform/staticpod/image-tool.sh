# shellcheck shell=sh
# Copies etcd's restore tool out of its image. The images of etcd and of Kubernetes have it in
# /usr/local/bin; before 3.5, it is etcdctl. No other image is read: the tool runs as root.
# Arguments: "find" or "copy", the image, the process id of etcd or nothing, where the tool goes.
# "find" changes nothing, and only prints the way that "copy" has.
set -eu
image=$2 pid=$3 tool=$4

copy_from() {
  for name in etcdutl etcdctl; do
    if [ -f "$1/usr/local/bin/$name" ] && [ ! -L "$1/usr/local/bin/$name" ]; then
      cp -- "$1/usr/local/bin/$name" "$tool"
      chmod 700 "$tool"
      return
    fi
  done
  echo "the image $image has neither etcdutl nor etcdctl" >&2
  return 1
}

if ctr --namespace k8s.io images list --quiet 2> /dev/null | grep -qxF -- "$image"; then
  way=containerd
elif [ -n "$pid" ] && [ -d "/proc/$pid/root/usr/local/bin" ]; then
  way=process
else
  exit 1
fi
[ "$1" = copy ] || { echo "$way"; exit 0; }

umask 077
mkdir -p "$(dirname "$tool")"
if [ "$way" = process ]; then
  copy_from "/proc/$pid/root"
  exit
fi
root=$tool.image
unmount() {
  ctr --namespace k8s.io images unmount --rm "$root" > /dev/null 2>&1 || true
  rmdir -- "$root" 2> /dev/null || true
}
unmount
trap unmount EXIT
mkdir -p "$root"
ctr --namespace k8s.io images mount "$image" "$root" > /dev/null
copy_from "$root"
