# shellcheck shell=sh
# Sets $api, and defines certificate_config ADDRESS FOLDER KEY LIFETIME [LINE], which prints a configuration for making
# certificates. Without one, kubeadm asks the cluster and the network. Version v1beta4 exists since 1.31, v1beta3 since 1.22.
version=$(kubeadm version -o short) || exit
minor=$(printf '%s' "$version" | cut -d . -f 2)
api=v1beta4
[ "$minor" -ge 31 ] || api=v1beta3
[ "$minor" -ge 22 ] || api=v1beta2
certificate_config() {
  if [ $api = v1beta4 ]; then
    kind="encryptionAlgorithm: $3
certificateValidityPeriod: $4"
  elif [ "$3" = ECDSA-P256 ]; then
    kind='featureGates: {PublicKeysECDSA: true}'
  else
    kind=
  fi
  cat << CONFIG
apiVersion: kubeadm.k8s.io/$api
kind: InitConfiguration
localAPIEndpoint: {advertiseAddress: '$1'}
${5:-}
---
apiVersion: kubeadm.k8s.io/$api
kind: ClusterConfiguration
kubernetesVersion: $version
certificatesDir: $2
$kind
CONFIG
}
