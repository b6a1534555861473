# Tells how a job is, with a part of its output; waits a while for news.
name=$1 from=$2 max=$3 looks=$4
job=$jobs/$name
reply
if ! [ -f "$job/process" ]; then
  printf 'state=absent\n\n'
  exit 0
fi
# The end of a command is often close behind its latest output, so the first look is taken in parts.
pauses='0.02 0.02 0.02 0.02 0.02'
while :; do
  look
  size=$(wc -c <"$job/output")
  # Further output and the end get three more looks, so that a line does not cost a command.
  if [ "$size" -gt "$from" ] && [ "$looks" -gt 3 ]; then looks=3; fi
  if [ "$state" != running ] || [ "$size" -ge $((from + max)) ] || [ "$looks" -le 0 ]; then break; fi
  looks=$((looks - 1))
  for pause in $pauses; do [ -f "$job/status" ] || sleep "$pause"; done
  pauses=0.1
done
if [ "$from" -lt 0 ]; then
  from=$((size > max ? size - max : 0))
fi
count=$((size - from))
[ "$count" -le "$max" ] || count=$max
[ "$count" -ge 0 ] || count=0
same_boot || began=
printf 'state=%s\ncode=%s\nbegan=%s\nended=%s\nsize=%s\nfrom=%s\n\n' \
  "$state" "$code" "$began" "${ended:-$(uptime_now)}" "$size" "$from"
[ "$count" -eq 0 ] || tail -c "+$((from + 1))" "$job/output" | head -c "$count"
