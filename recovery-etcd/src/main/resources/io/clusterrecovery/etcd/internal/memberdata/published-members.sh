# shellcheck shell=sh
# The pattern has no counted repetition: GNU grep takes seconds to compile one such as {1,2000}.
for file in "$1"/member/snap/*.snap "$2"/*.wal; do
  [ ! -f "$file" ] ||
    LC_ALL=C grep -aohE '/0/members/[0-9a-f]+/attributes[^{}]+[{}]?[{][^{}]+[}]' -- "$file"
done
true
