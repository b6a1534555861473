# shellcheck shell=sh
copy=$1
shift
while sleep 0.1 && kill -0 $$; do sync -d "$copy"; done > /dev/null 2>&1 &
"$@"
status=$?
kill $! 2> /dev/null
exit $status
