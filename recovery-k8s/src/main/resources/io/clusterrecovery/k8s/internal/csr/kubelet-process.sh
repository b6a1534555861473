# Finds the kubelet of this host: its processes in $found, its unit's main process in $main.

words() { cat "/proc/$1/cmdline" 2>/dev/null | tr '\0' '\n'; }
flag() { words "$1" | sed -n "/^--$2\$/{n;p;};s/^--$2=//p" | tail -n 1; }

# OpenShift 4.1 runs "hyperkube kubelet", and k3s has its kubelet inside.
found=
for file in $(grep -l -e kubelet -e k3s /proc/[0-9]*/cmdline 2>/dev/null); do
  pid=${file%/cmdline}
  pid=${pid##*/}
  program=$(words "$pid" | sed -n 1p)
  case "${program##*/} $(words "$pid" | sed -n 2p)" in
    kubelet\ * | hyperkube\ kubelet | k3s\ server | k3s\ agent) found="$found $pid" ;;
  esac
done

# Of several, as beside a cluster in containers, the main process of the unit counts; so it does
# where the kubelet goes by another name.
main=$(systemctl show --property=MainPID kubelet.service 2>/dev/null)
main=${main#MainPID=}
case "${found:- $main} " in
  *" ${main:-0} "*) found=${main#0} ;;
esac

# The folder with the certificates of that kubelet, as the kubelet sees it.
pki() { pki=$(flag "$1" cert-dir); echo "${pki:-/var/lib/kubelet/pki}"; }

# Whether that kubelet will take the client certificate that is put into that folder. The kubelet
# itself says so in its kubeconfig before it asks for one (LoadClientConfig in
# pkg/kubelet/certificate/bootstrap).
takes_certificate() {
  current=$(pki "$1")/kubelet-client-current.pem
  [ "$1" = "$main" ] &&
    grep -qF "$current" "/proc/$1/root$(flag "$1" kubeconfig)" 2>/dev/null </dev/null
}

# A file that openssl cannot read has not expired.
expired() {
  openssl x509 -in "$1" -noout 2>/dev/null && ! openssl x509 -in "$1" -noout -checkend 0 >/dev/null
}

lacks_certificate() { takes_certificate "$1" && [ ! -e "/proc/$1/root$current" ]; }
has_expired_certificate() { takes_certificate "$1" && expired "/proc/$1/root$current"; }
