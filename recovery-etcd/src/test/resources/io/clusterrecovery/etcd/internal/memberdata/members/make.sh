#!/usr/bin/env bash
# Makes the data directories beside this script with real etcd on addresses of the loopback network:
# the database, raft snapshots and the written part of the log of one member each.
# usage: make.sh 34|35|learners FOLDER-OF-ETCD
#        make.sh upgraded FOLDER-OF-ETCD-3.4 FOLDER-OF-ETCD-3.5.16
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
work=$(mktemp -d)
export ETCDCTL_API=3
pids=()

# A member that was removed has ended by itself.
stop() {
  local pid
  for pid in "${pids[@]}"; do kill "$pid" || true; done
  for pid in "${pids[@]}"; do wait "$pid" || true; done
  pids=()
}
trap 'stop; rm -rf "$work"' EXIT

url() { printf 'http://127.0.77.%s:2380' "$1"; }

# member BIN NAME NUMBER FLAGS...: starts one, at an address of its number
member() {
  local bin=$1 name=$2 at=http://127.0.77.$3:2379
  "$bin/etcd" --name "$name" --data-dir "$work/$name" --listen-client-urls "$at" \
    --advertise-client-urls "$at" --listen-peer-urls "$(url "$3")" \
    --initial-advertise-peer-urls "$(url "$3")" "${@:4}" > "$work/$name.log" 2>&1 &
  pids+=($!)
}

# ask BIN NUMBER ARGUMENTS...: tries until it succeeds
ask() {
  local try
  for try in $(seq 60); do
    "$1/etcdctl" --endpoints "http://127.0.77.$2:2379" "${@:3}" && return
    sleep 0.5
  done
  return 1
}

# keep NAME AS: what tells who votes; the log without the zeros that etcd allocates in advance
keep() {
  local to=$here/$2 file
  rm -rf "$to"
  mkdir -p "$to/member/snap" "$to/member/wal"
  cp "$work/$1"/member/snap/* "$to/member/snap"
  for file in "$work/$1"/member/wal/*.wal; do
    python3 - "$file" "$to/member/wal" << 'PYTHON'
import os, sys
data = open(sys.argv[1], "rb").read().rstrip(b"\0")
data += b"\0" * (8 - len(data) % 8 + 8)
open(os.path.join(sys.argv[2], os.path.basename(sys.argv[1])), "wb").write(data)
PYTHON
  done
}

# restore TOOL FILE: for a, b and c at the addresses 1, 2 and 3
restore() {
  local name number=0
  all="a=$(url 1),b=$(url 2),c=$(url 3)"
  for name in a b c; do
    number=$((number + 1))
    "$1" snapshot restore "$2" --name "$name" --initial-cluster "$all" \
      --initial-cluster-token again --initial-advertise-peer-urls "$(url $number)" \
      --data-dir "$work/$name"
  done
}

# old BIN: a cluster of m1, m2 and m3 at other addresses, which is gone but for its snapshot
old() {
  local all
  all="m1=$(url 11),m2=$(url 12),m3=$(url 13)"
  member "$1" m1 11 --initial-cluster "$all"
  member "$1" m2 12 --initial-cluster "$all"
  member "$1" m3 13 --initial-cluster "$all"
  ask "$1" 11 put /x old
  ask "$1" 12 put /x old
  ask "$1" 13 put /x old
  ask "$1" 11 snapshot save "$work/old.db"
  stop
}

started() {
  member "$1" a 1
  member "$1" b 2
  member "$1" c 3
  ask "$1" 1 put /x new
  ask "$1" 2 put /x new
  ask "$1" 3 put /x new
  sleep 1
}

case $1 in
  34) # restored by hand with etcd 3.4: never started, then started, then with changes of members
    old "$2"
    restore "$2/etcdctl" "$work/old.db"
    keep a restored-by-3.4-not-started
    started "$2"
    ask "$2" 1 snapshot save "$here/restored-by-3.4.db"
    stop
    keep a restored-by-3.4
    started "$2"
    ask "$2" 1 member add d --learner --peer-urls "$(url 4)"
    "$2/etcdctl" --endpoints http://127.0.77.1:2379 member add e --learner --peer-urls "$(url 2)" && exit 1
    ask "$2" 1 member remove "$("$2/etcdctl" --endpoints http://127.0.77.1:2379 member list \
      | sed -n 's/, started, c, .*//p')"
    sleep 1
    stop
    keep a restored-by-3.4-changed
    ;;
  upgraded) # restored by hand with etcd 3.4, then run by an etcd 3.5 in which a member came and went
    old "$2"
    restore "$2/etcdctl" "$work/old.db"
    started "$2"
    stop
    started "$3"
    id=$(ask "$3" 1 member add d --peer-urls "$(url 4)" \
      | sed -n 's/^Member *\([0-9a-f]*\) added.*/\1/p')
    ask "$3" 1 member remove "$id"
    sleep 1
    stop
    keep a restored-by-3.4-upgraded
    ;;
  35) # restored by hand with etcd 3.5, which keeps the membership of before in bucket meta
    old "$2"
    restore "$2/etcdutl" "$work/old.db"
    started "$2"
    stop
    keep a restored-by-3.5
    ;;
  learners) # two that joined a running cluster of one, as kubeadm does it
    member "$2" master-1 1 --initial-cluster "master-1=$(url 1)"
    ask "$2" 1 put /x y
    all="master-1=$(url 1)"
    for number in 2 3; do
      all+=",master-$number=$(url $number)"
      id=$(ask "$2" 1 member add "master-$number" --learner --peer-urls "$(url $number)" \
        | sed -n 's/^Member *\([0-9a-f]*\) added.*/\1/p')
      member "$2" "master-$number" $number --initial-cluster "$all" --initial-cluster-state existing
      ask "$2" 1 member promote "$id"
      ask "$2" $number put /x y
    done
    sleep 1
    stop
    keep master-2 joined-by-3.5.16
    ;;
esac
