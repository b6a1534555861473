# shellcheck shell=sh
: > "$1/undoing" && sync "$1"
