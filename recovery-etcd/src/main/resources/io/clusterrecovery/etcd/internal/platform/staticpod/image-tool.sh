# shellcheck shell=sh
# Copies a program out of etcd's image. The images of etcd and of Kubernetes have theirs in
# /usr/local/bin. No other image is read: the program runs as root.
# Arguments: "find" or "copy", the image, the process id of etcd or nothing, where the program goes,
# and for "copy" its names, of which the first that is there counts.
# "find" changes nothing, and only prints the way that "copy" has.
set -eu
task=$1 image=$2 pid=$3 tool=$4
shift 4
names=$*

copy_from() {
  for name in $names; do
    if [ -f "$1/usr/local/bin/$name" ] && [ ! -L "$1/usr/local/bin/$name" ]; then
      cp -- "$1/usr/local/bin/$name" "$tool.part"
      chmod 700 "$tool.part"
      mv -T -- "$tool.part" "$tool"
      return
    fi
  done
  echo "the image $image has no $names" >&2
  return 1
}

if ctr --namespace k8s.io images list --quiet 2> /dev/null | grep -qxF -- "$image"; then
  way=containerd
elif [ -n "$pid" ] && [ -d "/proc/$pid/root/usr/local/bin" ]; then
  way=process
elif timeout 20 podman image exists -- "$image" 2> /dev/null; then
  # CRI-O and root's podman share their images (transfer.md in github.com/cri-o/cri-o).
  way=podman
elif [ "$(systemctl show docker --property=ActiveState)" != ActiveState=inactive ] &&
  timeout 20 docker image inspect -- "$image" > /dev/null 2>&1; then
  # A call would start a stopped Docker through its socket.
  way=docker
elif [ -f "$tool" ]; then
  # An earlier attempt has copied it from the etcd that it has stopped since.
  way=copied
else
  exit 1
fi
[ "$task" = copy ] || { echo "$way"; exit 0; }
[ "$way" != copied ] || exit 0

umask 077
mkdir -p "$(dirname "$tool")"
if [ "$way" = process ]; then
  copy_from "/proc/$pid/root"
  exit
fi
if [ "$way" = podman ]; then
  root=$(podman image mount -- "$image")
  trap 'podman image unmount -- "$image" > /dev/null' EXIT
  copy_from "${root:?}"
  exit
fi
root=$tool.image
if [ "$way" = docker ]; then
  # Docker shows an image's files only in a container. This one never starts.
  container=cluster-recovery-tool
  remove() {
    docker rm --volumes $container > /dev/null 2>&1 || true
    rm -rf -- "$root"
  }
  remove
  trap remove EXIT
  mkdir -p "$root/usr/local/bin"
  docker create --name $container --network none -- "$image" unused > /dev/null
  for name in $names; do
    ! docker cp "$container:/usr/local/bin/$name" "$root/usr/local/bin/" || break
  done
  copy_from "$root"
  exit
fi
unmount() {
  ctr --namespace k8s.io images unmount --rm "$root" > /dev/null 2>&1 || true
  rmdir -- "$root" 2> /dev/null || true
}
unmount
trap unmount EXIT
mkdir -p "$root"
ctr --namespace k8s.io images mount "$image" "$root" > /dev/null
copy_from "$root"
