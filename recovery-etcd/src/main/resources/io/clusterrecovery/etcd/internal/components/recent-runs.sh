# shellcheck shell=sh
# Prints the recent runs and errors of a component for RecentRuns. Arguments: "unit" and its name; or
# "pod", its manifest, NAMESPACE_NAME, and the names of its containers.

# Leaves out routine lines, Go's stack traces, and the help that follows a wrong flag. The kubelet
# logs a misspelt setting as routine.
unusual() {
  sed '/unknown field/s/ I\([0-9]\{4\} \)/ W\1/' |
    grep -avE ' I[0-9]{4} [0-9]|"level":"(info|debug)"|level=(info|debug)|^[^ ]+ [^ ]+ [^ ]+([[:space:]]{2}|[[:space:]]*$| --)|[.]go:[0-9]+ [+]0x' |
    tail -n 200 | cut -c 1-1500
}

journal() { journalctl --unit="$1" --lines=1500 --output=short-unix --all --no-pager 2> /dev/null; }

# StandardError=append: keeps a unit's lines out of the journal (systemd.exec). etcd's lines have their own time.
print_own_file() {
  errors=/proc/$(systemctl show "$1" --property=MainPID | sed 's/.*=//')/fd/2
  [ -f "$errors" ] || return 0
  tail -n 1500 -- "$errors" | unusual |
    sed -n 's/^{"level":"[a-z]*","ts":"\([^"]*\)".*/log=\1 stderr F &/p' |
    sed 's/^\(log=[^ ]*[+-][0-9][0-9]\)\([0-9][0-9] \)/\1:\2/'
}

print_unit() {
  lines=$(journal "$1")
  of_systemd='^[^ ]+ [^ ]+ (systemd|[(][^ ]*[)])[[]'
  printf '%s\n' "$lines" | grep -aE "$of_systemd" | tail -n 200 | sed 's/^/supervisor=/'
  printf '%s\n' "$lines" | grep -avE "$of_systemd" | unusual | sed 's/^/log=/'
  print_own_file "$1"
  [ "$(systemctl show "$1" --property=ActiveState)" = ActiveState=inactive ] || return 0
  needed=$(systemctl list-dependencies --plain --no-pager "$1" | grep -oE '[^ ]+[.](service|mount)$')
  systemctl list-units --state=failed,activating --plain --no-legend --no-pager | while read -r unit _ state _; do
    if printf '%s\n' "$needed" | grep -qxF -e "$unit"; then echo "blocker=$unit is $state"; fi
  done
}

# Prints how a container has ended. The kubelet links each log under the container's id
# (pkg/kubelet/kuberuntime/legacy.go); containerd keeps internal/cri/store/container/status.go.
ending() {
  id=$(find /var/log/containers -lname "$1" 2> /dev/null | sed -n 's/.*-\([0-9a-f]\{64\}\)[.]log$/\1/p' | head -n 1)
  [ -n "$id" ] || return 0
  {
    cat "/var/lib/containerd/io.containerd.grpc.v1.cri/containers/$id/status" || timeout 2 crictl inspect "$id"
  } 2> /dev/null | grep -oiE '"(finishedAt|exitCode|reason)": ?"?[a-z0-9]*' | tr -d '" ' | tr '\n' ' '
}

# The kubelet names each log after the container's restart count (pkg/kubelet/kuberuntime/helpers.go).
print_pod() {
  stat -L -c changed=%Z -- "$1"
  journal kubelet | grep -aF -e "$1" -e "${2#*_}-" | unusual | sed 's/^/supervisor=/'
  pod=$2
  shift 2
  for container in "$@"; do
    stat -c '%Y %n' /var/log/pods/"$pod"-*/"$container"/*.log 2> /dev/null | sort -n | tail -n 2 |
      while read -r written log; do
        echo "#run"
        printf '%s\n' "container=$container" "count=$(basename "$log" .log)" "written=$written" "ending=$(ending "$log")"
        head -n 1 -- "$log" | cut -c 1-80 | sed 's/^/first=/'
        tail -n 1500 -- "$log" | unusual | sed 's/^/log=/'
      done
  done
}

[ "$(wc -l < /proc/swaps)" -le 1 ] || echo swap=yes
kind=$1
shift
if [ "$kind" = unit ]; then print_unit "$@"; else print_pod "$@"; fi
true
