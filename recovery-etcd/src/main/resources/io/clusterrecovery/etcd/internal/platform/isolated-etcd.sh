# shellcheck shell=sh
# Runs an etcd without a network until it ends by itself, or serves. In that case, it prints the line
# in which etcd names its cluster, and kills etcd.
# Arguments: the data directory, then variables, program and flags as env takes them.
set -eu
umask 077
cd "$1"
shift
# shellcheck disable=SC2016 # the inner shell expands these
sh -c 'echo $$ > pid && exec unshare --net env -i "$@"' sh "$@" < /dev/null 2>&1 |
  while IFS= read -r line; do
    case $line in
      *'"msg":"published local member'* | *'etcdserver: published '*)
        printf '%s\n' "$line"
        kill -s KILL "$(cat pid)"
        ;;
      *'"level":"fatal"'* | *'"level":"panic"'* | *' C | '* | panic:* | 'fatal error:'* | flag* | unshare:* | env:*)
        printf '%s\n' "$line" | cut -c 1-1000 >&2
        ;;
    esac
  done
rm -f -- pid client:1 peer:1
