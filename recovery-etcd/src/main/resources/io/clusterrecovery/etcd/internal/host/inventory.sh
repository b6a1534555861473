# shellcheck shell=sh
# Prints raw facts of a host for HostInventory, in sections that begin with "#section KIND NAME".
# Each argument names a part to print. The last line is "looked". Waits poll this script, so it
# starts no program for each process. The output holds secrets, and must never be shown.
export LC_ALL=C
IFS='
'

section() { printf '#section %s %s\n' "$1" "${2-}"; }

# Runs a program whose statuses up to 2 mean "not found" or "gone meanwhile". If it is killed or cannot
# run, its silence is no answer. A pipeline loses the status, so a section "failed" tells of it.
checked() {
  "$@"
  ended=$?
  [ $ended -le 2 ] || printf '\n#section failed %s %s\n' $ended "$1" >&3
}
exec 3>&1

# Prints a file in base64, or "!" and the reason why it cannot. Arguments: kind of section, path.
print_file() {
  [ -e "$2" ] || return 0
  section "$1" "$2"
  [ ! -c "$2" ] || return 0
  if [ -z "$(find -L "$2" -maxdepth 0 -type f -size -257k)" ]; then
    echo '!is not a regular file of at most 256 KiB'
  else
    base64 2> /dev/null < "$2" || echo '!cannot be read'
  fi
}

printed_units=
print_unit() {
  case $printed_units in *"/$1/"*) return 0 ;; esac
  printed_units=$printed_units/$1/
  shown=$(systemctl show "$1" \
    --property=LoadState,ActiveState,ExecStart,Environment,EnvironmentFiles,BindPaths,BindReadOnlyPaths,WorkingDirectory \
    --property=User,UnitFileState,FragmentPath,DropInPaths,LoadError,NRestarts,Job,Result) || exit
  section unit "$1"
  printf '%s\n' "$shown"
  program=
  for line in $shown; do
    value=${line#*=}
    case $line in
      EnvironmentFile=/* | EnvironmentFiles=/*)
        for file in ${value%' (ignore_errors='*}; do print_file "environment:$1" "$file"; done
        ;;
      ExecStart=*path=*) program=${program:-${value#*path=}} ;;
    esac
  done
  program=${program%%' ; '*}
  [ -n "$program" ] || return 0
  # Only busctl keeps the words of a command line apart. The object's name follows systemd's
  # bus_label_escape.
  label=$(printf '%s\n' "${1%.service}.service" |
    sed 's/_/_5f/g; s/-/_2d/g; s/[.]/_2e/g; s/@/_40/g; s/:/_3a/g; s/\\/_5c/g; s/^[0-9]/_3&/')
  section command "$1"
  busctl get-property org.freedesktop.systemd1 "/org/freedesktop/systemd1/unit/$label" \
    org.freedesktop.systemd1.Service ExecStart 2> /dev/null
  [ "$(head -c 2 -- "$program" 2> /dev/null | tr -d '\0')" = '#!' ] || return 0
  section script "$1"
  head -c 16384 -- "$program" | base64
}

# Lists the loaded services, and prints the units that mention etcd or an API server. systemd unloads
# a unit that is stopped and disabled, so the unit files are searched too.
# Argument: the names of further programs, separated by "|".
print_services() {
  section services
  [ -d /run/systemd/system ] || return 0
  listed=$(systemctl show --type=service --property=Id,ActiveState,ExecStart '*') || exit
  printf '%s\n' "$listed"
  names=$({
    printf '%s\n' "$listed" | awk -v RS= -v more="$1" '/etcd|apiserver|k3s|rke2|kubelite|openshift start/ || (more && $0 ~ more)' |
      sed -n 's/^Id=//p'
    printf '%s\n' "$1" | tr '|' '\n' | sed 's/$/.service/'
    checked grep -lsE 'etcd|apiserver' /etc/systemd/system/*.service /run/systemd/system/*.service \
      /lib/systemd/system/*.service
    ls -d /etc/systemd/system/etcd.service /etc/systemd/system/kube-apiserver.service 2> /dev/null
  } | sed -n 's|.*/||; s/^\([A-Za-z0-9][A-Za-z0-9_.:@-]*[A-Za-z0-9]\)[.]service$/\1/p' | sort -u)
  for name in $names; do print_unit "$name"; done
}

# The kubelet loads each file whose name does not begin with a dot (pkg/kubelet/config/file.go).
print_pods() {
  section pods
  print_file kubelet /var/lib/kubelet/config.yaml
  for file in "$1"/*; do
    [ -d "$file" ] || print_file manifest "$file"
  done
  newest_first=$(checked ls -dt /var/lib/cluster-recovery/*/manifests/* 2> /dev/null)
  for file in $newest_first; do print_file aside "$file"; done
}

of_each() { for pid in $pids; do echo "/proc/$pid/$1"; done; }

# Prints "/proc/PID/FILE:VALUE" for the processes that may belong to a control plane, and for this
# shell. The command lines come last: a process that still has one was alive for all other lines.
# shellcheck disable=SC2046 # of_each prints one path a line
print_processes() {
  section processes $$
  grep -qz . "/proc/$$/cmdline" || exit
  pids=$({
    echo "/proc/$$"
    checked grep -lszE '^([^ ]*/)?(etcd|kube|hyperkube|cloud-controller|k3s|rke2|openshift)[^ /]*( |$)|-etcd-server[s]' \
      /proc/[0-9]*/cmdline
    checked grep -lsxE 'etcd|kube-.*|haproxy|nginx|envoy|traefik' /proc/[0-9]*/comm
  } | checked cut -d / -f 3 | checked sort -un)
  # shellcheck disable=SC2012 # one ls reads all links
  checked ls -lnq $(of_each exe) $(of_each ns/net) 2> /dev/null | sed -n 's|^[^/]*\(/proc/[^ ]*\) -> |\1:|p'
  checked grep -asH . $(of_each stat) $(of_each cgroup)
  checked grep -asHoE -m 1 '/pods/[^/ ]+/containers/[^/ ]+' $(of_each mountinfo)
  {
    checked grep -asHz '^ETCD_' $(of_each environ)
    checked grep -asHz . $(of_each cmdline)
  } | checked tr '\000\n' '\n '
}

# Prints "log PLACE NETWORK PROGRAM HEAD" for each process that has a log of etcd open. Only links
# are read until a log is found, so that a file system that hangs does not hang this. With wal-dir,
# only the open database shows the data directory. A one-shot service in the middle of its work is
# not started again. Argument: the data directory, or nothing.
print_open_logs() {
  section open-logs
  ls /proc/1/fd > /dev/null 2>&1 || {
    echo "the processes of others cannot be seen" >&2
    exit 1
  }
  [ ! -d "$1/member" ] || echo data
  own=$(readlink /proc/self/ns/net)
  # shellcheck disable=SC2012,SC3013 # one ls reads all links; dash and bash have -ef
  checked ls -ln /proc/[0-9]*/fd 2> /dev/null | checked sed -n \
    -e 's|^/proc/\([0-9]*\)/fd:$|process \1|p' \
    -e 's|^l.w.* \([0-9]*\) -> .*/\([0-9a-f]\{16\}-[0-9a-f]\{16\}\.wal\).*|\1 \2|p' |
    while IFS=' ' read -r fd name; do
      if [ "$fd" = process ]; then
        process=/proc/$name seen=''
        continue
      fi
      [ -z "$seen" ] || continue
      seen=yes place=elsewhere network=apart
      [ ! "$process/fd/$fd" -ef "$1/member/wal/$name" ] || place=data
      [ $place = data ] || for open in "$process"/fd/*; do
        [ ! "$open" -ef "$1/member/snap/db" ] || place=data
      done
      [ "$(readlink "$process/ns/net")" != "$own" ] || network=host
      program=$(tr -cd 'A-Za-z0-9._-' 2> /dev/null < "$process/comm")
      head=$(head -c 4096 "$process/fd/$fd" 2> /dev/null | base64 | tr -d '\n')
      echo "log $place $network ${program:-unknown} $head"
    done
  checked sed -n 's/^ *[0-9]*: \([0-9A-F]*\):\([0-9A-F]\{4\}\) [0-9A-F]*:0000 0A .*/port \2 \1/p' \
    /proc/net/tcp /proc/net/tcp6 2> /dev/null
  services=$(systemctl list-units --type=service --state=activating --plain --no-legend \
    --no-pager 2> /dev/null) || echo "starting services that systemd does not name"
  printf '%s\n' "$services" | while IFS=' ' read -r unit _; do
    [ -n "$unit" ] || continue
    [ "$(systemctl show "$unit" --property=Type)" = Type=oneshot ] || echo "starting $unit"
  done
}

print_data() {
  section data
  [ ! -e "$1/member" ] || echo member=yes
  [ ! -f "$1/member/snap/db" ] || checked stat -L -c "database=%s${IFS}changed=%Z" -- "$1/member/snap/db"
  for file in "$1"/member/snap/*.snap.db; do
    [ ! -f "$file" ] || echo "received=${file##*/}"
  done
}

# The newest file of etcd's log is the last by name.
print_log() {
  section log
  [ ! -d "$1" ] || echo folder=yes
  last=
  for file in "$1"/*.wal; do
    [ ! -f "$file" ] || last=$file
  done
  [ -n "$last" ] || return 0
  printf 'log=%s\n' "$last"
  checked stat -L -c 'changed=%Z' -- "$last"
  echo "head=$(checked head -c 4096 -- "$last" | base64 | tr -d '\n')"
}

print_state() {
  section state
  systemctl show "$1" --property=ActiveState,MainPID,InvocationID,ActiveEnterTimestampMonotonic,Transient || exit
}

# Prints the files that systemd has loaded for a service, and those on disk. Argument: NAME.service.
# shellcheck disable=SC3013 # dash and bash have -ef
print_unit_files() {
  shown=$(systemctl show "$1" --property=NeedDaemonReload,FragmentPath,DropInPaths) || exit
  section unit-files
  printf '%s\n' "$shown"
  loaded=$(printf '%s\n' "$shown" | sed -n 's/^FragmentPath=//p')
  own=/etc/systemd/system/$1
  [ -z "$loaded" ] || [ ! -s "$own" ] || [ "$own" -ef "$loaded" ] || echo overridden=yes
  files=$(printf '%s\n' "$shown" | sed -n 's/^FragmentPath=//p; /^DropInPaths=/{s///; s| /|\n/|g; p;}')
  for base in /etc /run /usr/local/lib /usr/lib /lib; do
    for file in "$base/systemd/system/$1.d"/*.conf; do
      [ ! -s "$file" ] || printf 'drop-in=%s\n' "${file##*/}"
    done
    for file in "$base/systemd/system/$1" "$base/systemd/system/$1.d"/*.conf "$base"/systemd/system/service.d/*.conf; do
      [ ! -e "$file" ] || files=$files$IFS$file
    done
  done
  case $shown in *NeedDaemonReload=yes*) print_reload_of_all ;; esac
}

# Prints "all-outdated" if even a unit without files needs a reload, and then those of $files that have
# changed or gone since the last one. systemd dates a file by it (manager_ready, src/core/manager.c).
print_reload_of_all() {
  [ "$(systemctl show init.scope --property=NeedDaemonReload)" = NeedDaemonReload=yes ] || return 0
  echo all-outdated=yes
  set -- -cnewer /run/systemd/systemd-units-load
  [ -e "$2" ] || set -- -newermt "@$(sed -n 's/^btime //p' /proc/stat)"
  for file in $files; do
    [ -n "$(find -L "$file" -maxdepth 0 ! "$@" 2> /dev/null)" ] || printf 'changed=%s\n' "$file"
  done
}

for part in "$@"; do
  case $part in
    unit=*) print_unit "${part#*=}" ;;
    services=*) print_services "${part#*=}" ;;
    clock=) section clock "$(date +%s)" && checked grep '^btime ' /proc/stat ;;
    pods=*) print_pods "${part#*=}" ;;
    processes=) print_processes ;;
    open-logs=*) print_open_logs "${part#*=}" ;;
    data=*) print_data "${part#*=}" ;;
    log=*) print_log "${part#*=}" ;;
    state=*) print_state "${part#*=}" ;;
    unit-files=*) print_unit_files "${part#*=}" ;;
  esac
done
section end
echo looked
