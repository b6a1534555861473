# shellcheck shell=sh
# Prints whether the kubelet runs, whether it has a login, and that login's certificate. Never prints a key.
# A stopped kubelet's login is looked for where kubeadm puts it. A relative path in a kubeconfig begins at its
# folder (kubernetes.io, "Organizing Cluster Access Using kubeconfig Files").
set -eu
config=
pid=$(systemctl show --property=MainPID kubelet)
pid=${pid#*=}
# A kubelet without settings ends at once, again and again.
if [ "$pid" != 0 ] && words=$(tr '\0' '\n' < "/proc/$pid/cmdline"); then
  echo runs=yes
  config=$(printf '%s\n' "$words" | sed -n 's/^--kubeconfig=//p; /^--kubeconfig$/{n;p;}' | tail -n 1)
fi
config=${config:-/etc/kubernetes/kubelet.conf}
setting() { sed -n "s/^ *$1: *[\"']*\([^\"' ]*\).*/\1/p" "$config" | head -n 1; }
certificate() {
  awk '/-END CERTIFICATE/ { print "certificate=" text; exit } { gsub(/[ \t\r]/, ""); text = text $0 } /-BEGIN/ { text = "" }'
}
if [ -s "$config" ]; then
  cd "$(dirname "$config")"
  file=$(setting client-certificate)
  if [ -z "$file" ]; then
    echo login=yes
    setting client-certificate-data | base64 -d | certificate
  elif [ -s "$file" ]; then
    echo login=yes
    certificate < "$file"
  fi
fi
echo looked=yes
