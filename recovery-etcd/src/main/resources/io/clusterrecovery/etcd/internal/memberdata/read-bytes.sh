# shellcheck shell=sh
tail -c "+$2" -- "$1" | head -c "$3" | base64 | tr -d '\n'
