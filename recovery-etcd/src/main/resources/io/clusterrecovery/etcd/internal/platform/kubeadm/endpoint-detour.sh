# shellcheck shell=sh
# Defines the functions that send this host's own connections to an endpoint to another API server. No other host
# notices the rule, and a reboot ends it. Both addresses are given as HOST:PORT.
DETOUR=/run/cluster-recovery-detour
detour_rule() {
  case $2 in \[*) tables=ip6tables ;; *) tables=iptables ;; esac
  "$tables" -w 30 -t nat "$1" OUTPUT -p tcp -d "$(printf '%s' "${2%:*}" | tr -d '[]')" --dport "${2##*:}" \
    -j DNAT --to-destination "$3"
}
end_detour() {
  [ -e "$DETOUR" ] || return 0
  read -r from to < "$DETOUR"
  ! detour_rule -C "$from" "$to" 2> /dev/null || detour_rule -D "$from" "$to" || return
  rm -f -- "$DETOUR"
}
begin_detour() {
  end_detour && echo "$1 $2" > "$DETOUR" && detour_rule -I "$1" "$2"
}
