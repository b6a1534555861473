# shellcheck shell=sh
# Prints a kubeconfig that lasts a day. Leaves nothing on the host. Standard input: kubeadm's configuration.
set -eu
config=$(mktemp)
trap 'rm -f -- "$config"' EXIT
cat > "$config"
kubeadm kubeconfig user --config "$config" --client-name cluster-recovery --org system:masters --validity-period 24h
