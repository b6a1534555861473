# shellcheck shell=sh
for file in "$1"/member/snap/*.snap "$2"/*.wal; do
  [ ! -f "$file" ] || LC_ALL=C grep -aohE     '/0/members/[0-9a-f]{1,16}/attributes[^{}]{1,200}[{][^{}]{1,2000}[}]' -- "$file"
done
true
