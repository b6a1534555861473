# shellcheck shell=sh
# Arguments: the expected text, the wanted text, the lock, and files that get the wanted text first.
set -eu
umask 077
folder=${3%/*}
until
  mkdir -p "$folder"
  exec 9< "$folder"
  flock -w 10 9 || exit 11
  [ /proc/self/fd/9 -ef "$folder" ]
do
  :
done
seen=
if [ -e "$3" ]; then
  seen=$(cat "$3")
  [ -n "$seen" ] || seen='?'
fi
[ "$seen" != "$2" ] || exit 0
if [ "$seen" != "$1" ]; then
  printf %s "$seen"
  exit 10
fi
if [ -n "$2" ]; then
  wanted=$2 lock=$3
  shift 3
  for file in "$@" "$lock"; do
    [ -d "${file%/*}" ] || mkdir "${file%/*}"
    printf %s "$wanted" > "$file.new"
    sync "$file.new" 2>/dev/null || :
    mv -f "$file.new" "$file"
  done
else
  rm -f "$3"
  rmdir "$folder" 2>/dev/null || :
fi
