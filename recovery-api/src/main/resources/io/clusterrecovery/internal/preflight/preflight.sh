# shellcheck shell=sh
tools=$3; paths=$4; shift 4
echo "@preflight@"
echo "clock=$(date +%s.%N)"
echo "selinux=$(cat /sys/fs/selinux/enforce 2>/dev/null)"
while [ "$paths" -gt 0 ]; do
  near=$1
  while [ ! -e "$near" ]; do near=$(dirname "$near") || break; done
  free=$(df -Pk "$near" | tail -n 1 | { read -r _ _ _ free _; echo "$free"; })
  mode=ro; [ -w "$near" ] && mode=rw
  echo "room=$free $mode $1"
  paths=$((paths - 1)); shift
done
ask() { ETCDCTL_API=3 timeout 5 "$@" </dev/null 2>/dev/null; }
for tool in $tools; do
  command -v "$tool" >/dev/null 2>&1 || continue
  said=$(ask "$tool" --version) || said=$(ask "$tool" version) || said=
  echo "tool=$tool $(echo "$said" | head -n 1)"
done
certificate_files() {
  for match in $1; do
    if [ -f "$match" ]; then echo "$match"; continue; fi
    [ -d "$match" ] && find -L "$match" -type f -size -256 \
      '(' -name '*.crt' -o -name '*.pem' -o -name '*.cert' -o -name '*.conf' ')' \
      ! -name 'kubelet-*-20[0-9][0-9]-*' 2>/dev/null
  done
}
show() {
  if grep -q -e '-----BEGIN CERTIFICATE-----' "$1"; then
    echo "certificate=$1"
    sed -n '/-----BEGIN CERTIFICATE-----/,/-----END CERTIFICATE-----/p' "$1"
    return
  fi
  data=$(sed -n 's/^ *client-certificate-data: *//p' "$1" | head -n 1)
  [ -z "$data" ] || printf 'certificate=%s\nembedded=%s\n' "$1" "$data"
}
IFS=
for place in "$@"; do certificate_files "$place"; done | head -n 301 | {
  count=0
  while read -r file; do
    count=$((count + 1))
    if [ "$count" -gt 300 ]; then echo; echo "more=yes"; else show "$file"; fi
  done
} | head -c 3000000
echo
echo "clock_end=$(date +%s.%N)"
