# shellcheck shell=sh
# Prints the proxies that run on a master, the cluster's endpoints, and the units and static pods that serve one of those.
# The lines "file", "members" and "own" belong to the program before them. Follows name-lookup.sh.
running=$(cat /proc/[0-9]*/comm 2> /dev/null | grep -xE 'haproxy|nginx|envoy|traefik|keepalived' | sort -u)
pods=$(grep -lsE 'image"?:.*(haproxy|keepalived|kube-vip)' /etc/kubernetes/manifests/*)
[ -n "$running$pods" ] || exit 0
ports='' hosts='' unresolved=''
servers=$(cat /etc/kubernetes/admin.conf /etc/kubernetes/kubelet.conf /etc/kubernetes/kubeconfig /var/lib/kubelet/kubeconfig 2> /dev/null |
  sed -n 's|^ *server: *.\{0,1\}https://\([][A-Za-z0-9.:-]*\).*|\1|p' | sort -u)
set -f
for server in $servers; do
  case $server in
    *]) host=$server port=443 ;;
    *:*) host=${server%:*} port=${server##*:} ;;
    *) host=$server port=443 ;;
  esac
  host=$(echo "$host" | tr -d '[]')
  addresses=$(addresses_of ahosts "$host" 3)
  [ -n "$addresses" ] || unresolved=yes
  ports="$ports|$port" hosts="$hosts $host $addresses"
  # The state 0A is LISTEN (include/net/tcp_states.h in Linux).
  ! grep -qsE ":$(printf %04X "$port") [0-9A-F:]+ 0A " /proc/net/tcp /proc/net/tcp6 || echo "listens=$port $addresses"
done

# Prints each address of a frontend with the ports of its servers. A server without a port gets the frontend's.
# See "bind", "use_backend" and "server" in HAProxy's configuration manual.
tell_fronts() {
  awk '
    function port(address) { return match(address, /:[0-9]+$/) ? substr(address, RSTART + 1) : "" }
    $1 ~ /^(global|defaults|frontend|backend|listen|peers|resolvers|ring|mailers)$/ {
      section = ($1 == "listen" ? "backend" : $1) " " $2
      if ($1 == "listen") uses[section] = $2
      if ($1 == "frontend") uses[section] = fallback
    }
    $1 == "bind" { binds[section] = binds[section] "," $2 }
    $1 == "default_backend" && section ~ /^defaults/ { fallback = $2 }
    $1 == "default_backend" || $1 == "use_backend" { uses[section] = uses[section] " " $2 }
    $1 == "server" || $1 == "server-template" {
      to = port($1 == "server" ? $3 : $4)
      ports[section] = ports[section] " " (to == "" ? "same" : to)
    }
    END {
      for (one in binds) {
        behind = ""
        for (i = split(uses[one], used, " "); i > 0; i--) behind = behind ports["backend " used[i]]
        for (i = split(binds[one], bound, ","); i > 1; i--) {
          at = bound[i]; own = port(at); to = behind
          sub(/^[a-z0-9]*@/, "", at); sub(/:[0-9]+$/, "", at); gsub(/[][]/, "", at); gsub(/same/, own, to)
          if (own != "") print "front=" own, (at == "" ? "*" : at) to
        }
      }
    }'
}
set +f
processes=$(grep -lsx haproxy /proc/[0-9]*/comm | sed 's|/comm$||')
set -f
# A pod has its files below its own root, and a worker process may have changed its root since it read them.
for process in $processes; do
  [ "$(readlink "$process/ns/net")" = "$(readlink /proc/self/ns/net)" ] || continue
  tr '\0' '\n' < "$process/cmdline" | sed -n '/^-f$/{n;p;}' | while read -r file; do
    for path in "$process/root/$file" "$process/cwd/$file" "/$file"; do
      [ ! -e "$path" ] || { find -L "$path" -maxdepth 1 -type f -exec sed 's/#.*//' {} + && break; }
    done
  done | tell_fronts
done 2> /dev/null
[ -n "$ports" ] || exit 0

# Arguments: the program, "unit" or "pod", then its files and folders. HAProxy may serve other ports, and keepalived other addresses.
tell() {
  program=$1 kind=$2
  shift 2
  files=$(find -L "$@" -type f ! -name '*.http' ! -name '*.sample' 2> /dev/null | sort -u)
  settings=$(echo "$files" | while read -r file; do sed '/^[[:space:]]*[#!]/d' "$file" 2> /dev/null; done)
  if [ "$program" = haproxy ]; then
    echo "$settings" | grep -qE "^[[:space:]]*(bind|listen|frontend)[[:space:]].*:(${ports#|})([^0-9]|\$)" || return 0
    for backend in $(echo "$settings" | awk '$1 == "server" { sub(/:[0-9]+$/, "", $3); gsub(/[][]/, "", $3); print $3 }' | sort -u); do
      addresses_of ahosts "$backend" 3 | tr ' ' '\n' | sed 's/^./backend=&/' &
    done
    wait
  elif [ -z "$unresolved" ]; then
    for one in $hosts; do echo "$settings" | grep -wF -e "$one"; done | grep -q . || return 0
  fi
  echo "balancer=$kind $program"
  echo "$files" | while read -r file; do
    echo "balancer=file $file"
    ! grep -qE '^[[:space:]]*(server|unicast_peer)([[:space:]{]|$)' "$file" || echo "balancer=members $file"
    ! grep -qE '^[[:space:]]*interface[[:space:]]|vip_interface' "$file" || echo "balancer=own $file"
  done
}
for program in haproxy keepalived; do
  process=$(systemctl show --property=MainPID "$program.service" 2> /dev/null | sed -n 's/^MainPID=\([1-9]\)/\1/p')
  # shellcheck disable=SC2046 # Each file after -f is an argument.
  [ -z "$process" ] || tell "$program" unit "/etc/$program" $(tr '\0' '\n' < "/proc/$process/cmdline" | sed -n '/^-f$/{n;p;}')
done
echo "$pods" | while read -r manifest; do
  [ -n "$manifest" ] || continue
  program=$(grep -E 'image"?:' "$manifest" | grep -oE 'haproxy|keepalived|kube-vip' | head -n 1)
  tell "$program" pod "$manifest" "/etc/$program"
done
