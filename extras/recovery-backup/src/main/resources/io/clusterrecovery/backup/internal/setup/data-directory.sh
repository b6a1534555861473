# shellcheck shell=sh
# Makes etcd's empty data directory. Arguments: its path and its owner.
set -eu
(umask 022 && mkdir -p -- "$1")
chown -- "$2" "$1"
chmod 700 -- "$1"
