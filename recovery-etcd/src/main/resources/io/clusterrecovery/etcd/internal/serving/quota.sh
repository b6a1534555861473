# shellcheck shell=sh
texts() {
  for process in /proc/[0-9]*; do
    case $(readlink "$process/exe") in */etcd | */etcd' (deleted)') ;; *) continue ;; esac
    tr '\0' ' ' < "$process/cmdline"; echo
    tr '\0' '\n' < "$process/environ"
    file=$(tr '\0' '\n' < "$process/cmdline" | sed -n 's/^--*config-file=//p')
    [ -z "$file" ] || cat "$process/root$file"
  done
  for file in /etc/kubernetes/manifests/*etcd*.y*ml /etc/etcd.env /etc/etcd/*     /etc/default/etcd /etc/sysconfig/etcd /etc/systemd/system/etcd*.service     /etc/systemd/system/etcd*.service.d/* /lib/systemd/system/etcd*.service; do
    [ ! -f "$file" ] || { echo; cat "$file"; }
  done
}
texts 2>/dev/null | sed -nE   -e '/^[[:space:]]*#/d'   -e 's/.*quota[-_]backend[-_]bytes["'\'']?[=: ]+["'\'']?(-?[0-9]+).*/\1/Ip'   -e '/etcd/Is/.*/etcd/p' | sort -u
