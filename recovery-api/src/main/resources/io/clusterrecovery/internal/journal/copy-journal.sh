# shellcheck shell=sh
set -eu
umask 077
mkdir -p "$1"
new=$1/.journal.$$
cat > "$new"
if [ "$(wc -c < "$new")" -ne "$2" ]; then
  rm -f "$new"
  exit 1
fi
sync "$new" 2>/dev/null || :
mv -f "$new" "$1/journal"
