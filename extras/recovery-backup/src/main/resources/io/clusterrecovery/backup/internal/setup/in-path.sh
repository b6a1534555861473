# shellcheck shell=sh
# Runs a program that may be outside the PATH that sudo gives.
exec "$@"
