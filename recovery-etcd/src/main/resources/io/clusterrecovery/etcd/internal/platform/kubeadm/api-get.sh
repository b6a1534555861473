# shellcheck shell=sh
# Defines api_get PATH, which asks this master's API server as the administrator. The script before this one has set
# $work and $server. A master needs no kubectl; without curl too, the status is 127.
embedded() { sed -n "s/^ *$1-data: *//p" "${work:?}/admin.conf" | head -n 1; }
api_get() {
  if command -v kubectl > /dev/null; then
    kubectl --kubeconfig "${work:?}/admin.conf" --cache-dir "$work" --request-timeout 10s get --raw "$1"
  else
    for part in certificate-authority client-certificate client-key; do
      embedded $part | base64 -d > "$work/$part"
    done
    curl -gsSf --noproxy '*' -m 10 --cacert "$work/certificate-authority" --cert "$work/client-certificate" \
      --key "$work/client-key" "https://${server:?}$1"
  fi
}
# Prints host and port of the endpoint that new nodes get; nothing if it cannot be read.
published_endpoint() {
  api_get /api/v1/namespaces/kube-public/configmaps/cluster-info 2> /dev/null |
    sed -nE 's|.*server: https://([][A-Za-z0-9.:_-]+).*|\1|p' | head -n 1
}
