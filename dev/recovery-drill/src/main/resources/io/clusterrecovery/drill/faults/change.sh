# shellcheck shell=sh
# write|remove|mask PATH, or block PORT. Keeps in /run/fault what undo.sh needs.
set -eu
if [ "$1" = block ]; then
  echo "$2" > /run/fault/port
  exec iptables -I INPUT -p tcp --dport "$2" -j DROP
fi
echo "$2" >> /run/fault/paths
if [ -e "$2" ]; then
  chmod --reference="$2" /run/fault/text
  mkdir -p "/run/fault/saved${2%/*}"
  mv "$2" "/run/fault/saved$2"
fi
case $1 in
  write) mv /run/fault/text "$2" ;;
  mask) ln -s /dev/null "$2" ;;
esac
