# shellcheck shell=sh
for file in "$1"/member/snap/*.snap "$2"/*.wal; do
  [ ! -f "$file" ] || stat -L -c '%s %n' -- "$file" || exit 1
done
