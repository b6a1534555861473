# shellcheck shell=sh
lookup "$@"
