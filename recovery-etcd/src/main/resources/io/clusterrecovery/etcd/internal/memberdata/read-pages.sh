# shellcheck shell=sh
while read -r page count; do
  dd if="$1" bs="$2" skip="$page" count="$count" 2>/dev/null
done | base64 | tr -d '\n'
