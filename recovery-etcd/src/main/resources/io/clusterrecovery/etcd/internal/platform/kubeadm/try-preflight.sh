# shellcheck shell=sh
# Runs the checks that 'kubeadm join' makes before it asks the cluster (runPreflight in
# cmd/kubeadm/app/cmd/phases/join). The token is a dummy. The digest is invalid, so kubeadm ends directly
# after these checks, without a request. Arguments: a loopback address and port, further flags.
exec timeout 30 kubeadm join phase preflight "$@" \
  --token 000000.0000000000000000 --discovery-token-ca-cert-hash none
