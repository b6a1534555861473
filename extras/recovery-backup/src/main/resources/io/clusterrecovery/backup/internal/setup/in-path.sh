# shellcheck shell=sh
# Runs a program that may be outside the PATH that sudo gives.
export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/opt/bin"
exec "$@"
