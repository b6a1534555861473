# shellcheck shell=sh
# Ends units (NAME.service) and containers (NAME) at once. With containerd, the sandboxes end too.
end_unit() {
  systemctl stop --no-block "$1"
  systemctl kill --kill-who=main -s KILL "$1"
  systemctl stop "$1"
  systemctl reset-failed "$1"
}
end_containers() {
  systemctl is-active --quiet containerd || return 0
  tasks=$(ctr -n k8s.io tasks ls -q)
  for id in $(ctr -n k8s.io containers ls -q "$@" | grep -xF "$tasks"); do
    ctr -n k8s.io tasks kill -s KILL "$id"
  done
}

# The kubelet would start the containers again.
end_unit kubelet.service
for name; do
  case $name in
    kubelet.service) ;;
    containerd.service) end_containers; end_unit "$name" ;;
    *.service) end_unit "$name" ;;
    *) end_containers "labels.\"io.kubernetes.container.name\"==$name" ;;
  esac
done
# A fault may have ended or removed any of them.
exit 0
