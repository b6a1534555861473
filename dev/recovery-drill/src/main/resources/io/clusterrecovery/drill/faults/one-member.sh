# shellcheck shell=sh
# The lab's unit of the API server names three members of etcd. This lab has only the first.
unit=/etc/systemd/system/kube-apiserver.service
[ ! -e $unit ] || sed -i 's/\(--etcd-servers=[^,]*\),[^ ]*/\1/' $unit
