# shellcheck shell=sh
# Lists the files in some places: mode, owner, length, path. Arguments: files and folders.
# /etc/kubernetes/tmp has the copies of etcd's data that kubeadm's upgrades leave. The drop-ins of
# this SDK belong to one run.
for place in "$@"; do
  [ ! -e "$place" ] || find -L "$place" -type f ! -path '/etc/kubernetes/tmp/*' \
    ! -path '/etc/systemd/system/*cluster-recovery*' -exec stat -L -c '%a %U:%G %s %n' {} + || exit
done
