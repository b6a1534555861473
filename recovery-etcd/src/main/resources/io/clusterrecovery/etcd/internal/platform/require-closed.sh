# shellcheck shell=sh
# Defines require_closed DIRECTORY, which ends the script while a process has the database or the log
# in that data directory open. etcd would go on in moved files, and lose those writes at its next
# start. A container has other paths, so the files themselves are compared.
find_opener() {
  find /proc/[0-9]*/fd -maxdepth 1 \( -lname '*/db' -o -lname '*.wal' \) 2> /dev/null |
    while read -r open; do
      for file in "$1/member/snap/db" "$1"/member/wal/*.wal; do
        # shellcheck disable=SC3013 # dash and bash have -ef
        [ ! "$open" -ef "$file" ] || echo "${open%/fd/*}"
      done
    done | head -n 1
}
require_closed() {
  # A process that was just killed, or that only reads, gets two seconds.
  for _ in 1 2 3 4; do
    opener=$(find_opener "$1")
    [ -n "$opener" ] || return 0
    sleep 0.5
  done
  echo "process ${opener#/proc/} ($(cat "$opener/comm")) has the data in $1 open" >&2
  exit 1
}
