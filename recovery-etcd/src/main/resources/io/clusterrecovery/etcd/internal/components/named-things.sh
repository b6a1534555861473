# shellcheck shell=sh
# Prints the host's addresses and name, its listening ports, the sockets of container runtimes, and then for
# each argument: of a path its description and room; of a name its addresses.
export LC_ALL=C
echo "addresses=$(own_addresses)"
echo "hostname=$(uname -n)"
(PATH=$PATH:/usr/sbin:/sbin && ss -Hltnp 2> /dev/null) | sed 's/^/listener=/'
for socket in /run/containerd/containerd.sock /run/crio/crio.sock /run/cri-dockerd.sock; do
  [ ! -S "$socket" ] || echo "socket=$socket"
done
i=0
for thing in "$@"; do
  case $thing in
    /*)
      describe_path "$i" "$thing"
      stat -f -c "room$i=Its file system has %a free blocks of %S bytes, and %d free inodes." -- "${near:?}" 2> /dev/null
      ;;
    *) echo "$i=$(addresses_of ahosts "$thing" 2)" & ;;
  esac
  i=$((i + 1))
done
wait
