# shellcheck shell=sh
# Defines copy_label FROM TO, which gives TO and all below it the SELinux label of FROM, if that has
# one. restorecon would choose by the path at which TO is now, and would not know a label that was
# set with chcon, as is usual for etcd's data in a container (kubernetes/kubeadm#279). A file system
# that is mounted with one label for all files refuses chcon, and needs none.
copy_label() {
  label=$(stat -L -c %C -- "$1" 2> /dev/null) || return 0
  case $label in *:*) ;; *) return 0 ;; esac
  chcon -R -- "$label" "$2" || [ "$(stat -c %C -- "$2")" = "$label" ]
}
