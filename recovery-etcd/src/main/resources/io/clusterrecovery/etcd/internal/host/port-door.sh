# shellcheck shell=sh
# Keeps other hosts from a port, with nft or else with iptables. Local programs come in
# by the interface lo, whatever address they use. Argument: "close" or "open".
# Lines before this text set "port", "clients": the other addresses that get in, and the names "table" and "chain".
# They also set "fronts", a list of ADDRESS/PORT or NETWORK/PORT at which a local balancer leads to that port. The same port at
# other addresses may be an application's. keepalived's checks are local, so its address stays where it is.
: "${port:?}" "${clients?}" "${fronts?}" "${table:?}" "${chain:?}"
PATH=$PATH:/usr/sbin:/sbin

# One transaction replaces a table of its own, for IPv4 and IPv6. Argument: the verdict.
close_by_nft() {
  allowed=$(for client in $clients; do
    case $client in
      *:*) echo "ip6 saddr $client accept" ;;
      *) echo "ip saddr $client accept" ;;
    esac
  done)
  further=$(for front in $fronts; do
    case $front in
      *:*) echo "ip6 daddr ${front%/*} tcp dport ${front##*/} $1" ;;
      *) echo "ip daddr ${front%/*} tcp dport ${front##*/} $1" ;;
    esac
  done)
  nft -f /dev/stdin << RULES
table inet $table
delete table inet $table
table inet $table {
  chain api {
    type filter hook input priority -10; policy accept;
    iifname "lo" accept
    $allowed
    tcp dport $port $1
    $further
  }
}
RULES
}

# A chain of its own lets opening leave nothing behind. Argument: iptables or ip6tables.
close_by() {
  open_by "$1"
  "$1" -w -N "$chain" && "$1" -w -A "$chain" -i lo -j RETURN || return
  for client in $clients; do
    case $1:$client in
      iptables:*.* | ip6tables:*:*) "$1" -w -A "$chain" -s "$client" -j RETURN || return ;;
    esac
  done
  "$1" -w -A "$chain" -p tcp -j REJECT --reject-with tcp-reset 2> /dev/null ||
    "$1" -w -A "$chain" -j DROP || return
  for front in $fronts; do
    case $1:$front in
      iptables:*.* | ip6tables:*:*) "$1" -w -I INPUT -p tcp -d "${front%/*}" --dport "${front##*/}" -j "$chain" || return ;;
    esac
  done
  "$1" -w -I INPUT -p tcp --dport "$port" -j "$chain"
}

# An earlier hold may have closed other ports.
open_by() {
  "$1" -w -S INPUT | sed -n "s/^-A \(.* -j $chain\)\$/\1/p" | xargs -r -L 1 "$1" -w -D
  "$1" -w -F "$chain" && "$1" -w -X "$chain"
} 2> /dev/null

open_all() {
  nft delete table inet "$table" 2> /dev/null
  open_by iptables
  open_by ip6tables
  ! nft list table inet "$table" && ! iptables -w -S "$chain" &&
    ! ip6tables -w -S "$chain"
} > /dev/null 2>&1

if [ "$1" != close ]; then
  open_all || { echo "the rules of $table could not be removed" >&2 && exit 1; }
elif close_by_nft 'reject with tcp reset' 2> /dev/null || close_by_nft drop; then
  echo closed=nft
elif close_by iptables; then
  echo closed=iptables
  close_by ip6tables || { open_by ip6tables; echo open=ipv6; }
else
  open_all
  exit 1
fi
