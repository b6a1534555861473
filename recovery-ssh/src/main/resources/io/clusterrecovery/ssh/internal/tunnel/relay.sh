# shellcheck shell=bash
# Carries many TCP connections over standard input and output, until standard input ends.
#
# In:  a line with the mark, then lines "ID open HOST PORT", "ID more", "ID close", and
#      "ID send COUNT" followed by that many bytes.
# Out: frames, each the mark, a line "ID KIND", any bytes, and the mark again.
#
# A connection has a pipe for what it sends (5), and one with a line for each frame of data that it
# may print. The SDK never puts more into them than they hold, so the main loop does not block.
# "<> <(:)" makes a pipe without a file. The pipe 4 only serves as the lock on standard output.

# frame KIND [COMMAND...]: the command prints the frame's bytes.
frame() {
  flock 9 || return
  printf '%s%s %s\n' "$mark" "$id" "$1"
  "${@:2}" && printf %s "$mark"
} 9<> /dev/fd/4

# Prints what has arrived, without waiting for more. An empty first byte stands for NUL.
print_arrived() {
  if [ -n "$first" ]; then printf %s "$first"; else printf '\0'; fi
  if read -r -t 0; then dd bs=256K count=1 2> /dev/null; fi
}

receive_all() {
  while read -r _; do
    unset first
    # Waits for one byte without the lock. At the end of the input, read sets its variable; after
    # an error it does not (bash's builtins/read.def).
    if ! IFS= read -r -d '' -n 1 first <&3; then
      [ -n "${first+set}" ] && frame end
      return
    fi
    frame data print_arrived <&3 || return
  done
}

send_all() {
  while read -r count && head -c "$count" >&3 && frame sent; do :; done
  frame unsent
}

carry() {
  exec 6<> <(:)
  if { exec 3<> "/dev/tcp/$1/$2"; } 2>&6; then
    frame open || return
    send_all <&5 &
    receive_all && cat > /dev/null
  else
    frame refused head -n 1 <&6
  fi
}

# Runs under timeout, which makes a process group (coreutils' src/timeout.c). The group ends with
# its input, and so also if the main loop is killed.
run_connection() {
  { cat; kill -KILL -- "-$PPID"; } | { (carry "$@"); frame broken; }
}

start_connection() {
  for fd in "${sends[@]}" "${credits[@]}"; do exec {fd}>&-; done
  exec timeout 0 bash --norc -c 'run_connection "$@"' relay "$@" 2> /dev/null
}

read -r mark || exit
trap '' PIPE
export mark id=0
export -f frame print_arrived receive_all send_all carry run_connection
exec 4<> <(:)
timeout 0 dd count=0 status=none < /dev/null && frame ready || exit

while read -r id verb one two; do
  case $verb in
    open)
      exec {fd}<> <(:) || exit
      sends[id]=$fd
      exec {fd}> >(start_connection "$one" "$two" 5<&"${sends[id]}") || exit
      credits[id]=$fd
      ;;
    more) echo 2> /dev/null 1>&"${credits[id]}" ;;
    send) { echo "$one" && head -c "$one"; } >&"${sends[id]}" || exit ;;
    close)
      for fd in "${sends[id]}" "${credits[id]}"; do exec {fd}>&-; done
      unset 'sends[id]' 'credits[id]'
      ;;
    *) exit 1 ;;
  esac
done
