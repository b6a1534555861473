# shellcheck shell=sh
# Prints each required program that the host lacks. It uses only the shell itself.
# Arguments: the programs of every host, and those of a host with systemd; each list is one word.
for program in $1 $([ ! -d /run/systemd/system ] || echo "$2"); do
  command -v "$program" > /dev/null || echo "missing-program=$program"
done
