# Makes a key for the client certificate of the kubelet, and prints the request for the node $1. The
# key does not leave this host.
if has_expired_certificate "$main"; then
  # After weeks, another node may have this address.
  if ! openssl x509 -in "/proc/$main/root$current" -noout -subject -nameopt RFC2253 |
    sed 's/^subject= *//' | tr , '\n' | grep -qxF "CN=system:node:$1"; then
    echo "the expired certificate on this host belongs to another node" >&2
    exit 1
  fi
else
  lacks_certificate "$main" || exit 0
fi
folder=/proc/$main/root$(pki "$main")
mkdir -p "$folder" && cd "$folder" || exit
umask 077
key=kubelet-client-recovery.key
[ -s "$key" ] || {
  openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 \
    -pkeyopt ec_param_enc:named_curve -out "$key.new" && mv "$key.new" "$key"
} || exit
openssl req -new -sha256 -key "$key" -config /dev/stdin <<END
[req]
prompt = no
distinguished_name = subject
[subject]
O = system:nodes
CN = system:node:$1
END
