# shellcheck shell=sh
# A pod network like flannel's host-gw: a bridge with this Node's podCIDR, and a route to each other
# Node's. It reaches the API through the Service "kubernetes", and so needs kube-proxy.
account=/var/run/secrets/kubernetes.io/serviceaccount

# Prints a line for each Node, and then for each change. The limit ends a watch on a lost master.
watch_nodes() {
  read -r token < $account/token
  echo "Authorization: Bearer $token" |
    curl -fsSN --connect-timeout 2 --max-time 30 --cacert $account/ca.crt --header @- \
      "https://$KUBERNETES_SERVICE_HOST/api/v1/nodes?watch=true&timeoutSeconds=25" |
    jq -r --unbuffered '[.type, (.object | .metadata.name, .spec.podCIDR, .status.addresses[0].address)]
      | select(all) | @tsv'
}

write_configuration() {
  jq -n --arg range "$1" '{cniVersion: "0.4.0", name: "pods", plugins: [{type: "bridge", bridge: "cni0",
    isDefaultGateway: true, ipam: {type: "host-local", subnet: $range}}]}' > /etc/cni/net.d/new &&
    mv /etc/cni/net.d/new /etc/cni/net.d/10-pods.conflist
}

while sleep 1; do watch_nodes; done | while read -r event node range address; do
  if [ "$node" = "${NODE_NAME:?}" ]; then
    [ "$range" = "${written:-}" ] || { write_configuration "$range" && written=$range; }
  elif [ "$event" = DELETED ]; then
    ip route delete "$range" via "$address"
  else
    ip route replace "$range" via "$address"
  fi
done
