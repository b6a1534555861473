# shellcheck shell=sh
# Prints "entry=MODE UID:GID LENGTH PATH" for each path that exists, with the raw mode in hexadecimal, and the lines
# that give the kubelet flags. Arguments: single paths; then "--" and folders whose content counts too.
depth=0
for place; do
  if [ "$place" = -- ]; then
    depth=10
  elif [ -e "$place" ]; then
    find -L "$place" -maxdepth $depth ! -path '/etc/kubernetes/tmp/*' ! -type l \
      -exec stat -L -c 'entry=%f %u:%g %s %n' {} + || exit
  fi
done
grep -hs -e -- /var/lib/kubelet/kubeadm-flags.env | sed 's/^/joined=/'
grep -hs -e -- /etc/default/kubelet /etc/sysconfig/kubelet /etc/systemd/system/kubelet.service.d/*.conf | sed 's/^/installed=/'
echo looked=yes
