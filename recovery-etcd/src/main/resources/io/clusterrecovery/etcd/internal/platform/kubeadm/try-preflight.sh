# shellcheck shell=sh
# Runs the checks that 'kubeadm join' makes before it asks the cluster (runPreflight in
# cmd/kubeadm/app/cmd/phases/join). Token and digest are dummies. The port is no number, so kubeadm can make
# no client, and ends directly after these checks. Arguments: a loopback address, further flags.
address=$1
shift
exec timeout 30 kubeadm join phase preflight "$address:none" "$@" \
  --token 000000.0000000000000000 --discovery-token-ca-cert-hash none
