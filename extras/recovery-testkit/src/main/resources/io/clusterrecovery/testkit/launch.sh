# shellcheck shell=sh
# Starts a process of a lab in cgroups of its own. Arguments: PID-FILE GROUP... -- COMMAND...
# Each group is ROOT/LAB/NAME, where ROOT exists.
set -eu

# The process id comes first: whoever finds the lab's folder after a crash finds the process, and the
# script ends here if the lab is gone already.
echo "$$ $(cut -d' ' -f22 /proc/$$/stat)" > "$1"
shift

# cgroup v1: a group for CPUs takes no process until it has CPUs and memory nodes.
inherit_cpus() {
  for what in cpus mems; do
    [ ! -e "$1/cpuset.$what" ] || cat "${1%/*}/cpuset.$what" > "$1/cpuset.$what"
  done
}

# cgroup v2: a group has the controllers that its parent enables, and runc needs them for pods. Only
# the machine's root group, which has no cgroup.type, may both enable them and hold processes (Linux,
# admin-guide/cgroup-v2, "No Internal Process Constraint"). So in a container the processes first move
# one group down, as in Moby's hack/dind. One write enables all controllers or none.
enable_controllers() {
  wanted=$(grep -owE 'cpu|cpuset|io|memory|pids' "$1/cgroup.controllers" | sed 's/^/+/' | paste -sd ' ')
  [ -n "$wanted" ] || return 0
  for _ in 1 2 3 4 5; do
    ! env echo "$wanted" 2> /dev/null > "$1/cgroup.subtree_control" || return 0
    [ -e "$1/cgroup.type" ] || break
    mkdir -p "$1/init"
    xargs -rn1 < "$1/cgroup.procs" > "$1/init/cgroup.procs" 2> /dev/null || true # some have ended
  done
  echo "$1 does not enable the controllers $wanted, so pods cannot run" >&2
}

while [ "$1" != -- ]; do
  lab=${1%/*}
  mkdir -p "$1"
  if [ -e "$1/cgroup.controllers" ]; then
    enable_controllers "${lab%/*}"
    enable_controllers "$lab"
  else
    inherit_cpus "$lab"
    inherit_cpus "$1"
  fi
  echo $$ > "$1/cgroup.procs"
  shift
done
shift
exec "$@"
