# shellcheck shell=sh
for file in "$1"/member/snap/*.snap "$1"/member/wal/*.wal; do
  [ ! -f "$file" ] || stat -L -c '%s %n' -- "$file" || exit 1
done
