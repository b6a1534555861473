# shellcheck shell=sh
# Prints the address from which this host would connect to another; nothing if it cannot tell.
PATH=$PATH:/usr/sbin:/sbin
ip -o route get "$1" 2> /dev/null | sed -n 's/.* src \([^ ]*\).*/\1/p'
