# shellcheck shell=sh
# Prints the release, the newest revision of etcd's pod, and whether a run of this SDK has moved etcd's
# manifest aside.
echo "release=$(sed -n 's/^OPENSHIFT_VERSION="\{0,1\}\([^"]*\).*/\1/p' /etc/os-release)"
newest=$(printf '%s\n' /etc/kubernetes/static-pod-resources/etcd-pod-[0-9]*/etcd-pod.yaml | sort -V | tail -n 1)
[ ! -f "$newest" ] || echo "newest=$newest"
# A revision that the operator has installed since has ended that run's fence.
for folder in /var/lib/cluster-recovery/*/manifests; do
  [ ! -f "$folder/etcd-pod.yaml" ] || [ -n "$(find "$newest" -newer "$folder" 2> /dev/null)" ] || echo aside=yes
done
