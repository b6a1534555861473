# shellcheck shell=sh
# Ends each fence of an earlier run. A manifest that the operator has installed since is newer than the
# fenced one, and stays. Argument: the kubelet's folder of manifests.
set -eu
printf '%s\n' /var/lib/cluster-recovery/*/fence-kubelet | sort -r | while read -r record; do
  [ -e "$record" ] || continue
  run=${record%/*}
  for fenced in "$run"/manifests/*-pod.yaml; do
    [ -e "$fenced" ] || continue
    name=${fenced##*/}
    if [ ! -e "$1/$name" ]; then
      cp -p "$fenced" "$1/.$name.part"
      sync "$1/.$name.part"
      mv -T "$1/.$name.part" "$1/$name"
    fi
    mv -T "$fenced" "$fenced.old"
  done
  rm -f -- "$record"
done
