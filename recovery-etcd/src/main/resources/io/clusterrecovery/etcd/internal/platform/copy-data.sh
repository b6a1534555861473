# shellcheck shell=sh
# Copies the data of a stopped member. Links are followed: etcd would write to the old log through a
# link in the copy. Arguments: data directory, the directory for the copy.
set -eu
require_closed "$1"
umask 077
mkdir -p -- "$2"
cp -aL --reflink=auto -- "$1/member" "$2/member"
