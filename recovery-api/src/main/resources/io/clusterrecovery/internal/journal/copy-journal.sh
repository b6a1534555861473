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
# A copy that arrives late must not replace a longer one.
if [ -f "$1/journal" ] && [ "$(wc -c < "$1/journal")" -gt "$2" ] &&
  [ "$(head -c "$2" "$1/journal" | sha256sum)" = "$(sha256sum < "$new")" ]; then
  rm -f "$new"
  exit 0
fi
mv -f "$new" "$1/journal"
