#!/usr/bin/env bash
# Gets the Secrets of a namespace out of a snapshot without the SDK, and prints the nanoseconds that it took.
# Usage: extract-by-hand.sh SNAPSHOT NAMESPACE FILE
set -euo pipefail
snapshot=$1 namespace=$2 file=$3
work=$(mktemp -d)
trap 'jobs -p | xargs -r kill -KILL; wait; rm -rf "$work"' EXIT
cd "$work"
openssl genrsa -out sa.key 2048
token=$(openssl rand -hex 16)
echo "$token,admin,admin,system:masters" > tokens.csv
etcd=http://127.0.0.1:12379

# Repeats a command until it succeeds, while the script is younger than 150 s.
await() {
  until "$@" 2> await.log; do
    if ((SECONDS > 150)); then
      tail -n 3 ./*.log >&2
      exit 1
    fi
    sleep 0.1
  done
}

start=$(date +%s%N)
etcdutl snapshot restore "$snapshot" --data-dir data >&2
etcd --data-dir data --listen-client-urls "$etcd" --advertise-client-urls "$etcd" \
  --listen-peer-urls http://127.0.0.1:12380 --quota-backend-bytes $((16 << 30)) --unsafe-no-fsync &> etcd.log &
await grep -q 'ready to serve client requests' etcd.log
# With its watch cache, the server would first load the Secrets of all namespaces.
kube-apiserver --etcd-servers "$etcd" --watch-cache=false --bind-address 127.0.0.1 --secure-port 16443 \
  --advertise-address 127.0.0.1 --endpoint-reconciler-type none --cert-dir certs --token-auth-file tokens.csv \
  --service-account-key-file sa.key --service-account-signing-key-file sa.key --service-account-issuer bench &> api.log &
await grep -q 'Serving securely' api.log
await kubectl --kubeconfig /dev/null --cache-dir cache --server https://127.0.0.1:16443 --token "$token" \
  --certificate-authority certs/apiserver.crt get secrets -n "$namespace" -o yaml > "$file"
echo $(($(date +%s%N) - start))
