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
# "openssl req" allows a common name 64 characters, which leaves 52 for the node. So the request of
# RFC 2986 is put together from its parts, in the notation of ASN1_generate_nconf(3).
node=$1
point=$(openssl pkey -in "$key" -text_pub -noout | sed -n '/^pub:/,/^[^ ]/s/^ //p' | tr -d ' :\n')
# Arguments: the section to print in DER, the signature in hex.
encode() {
  openssl asn1parse -genconf /dev/stdin -noout -out /dev/stdout <<END
asn1 = SEQUENCE:$1
[request]
content = SEQUENCE:content
algorithm = SEQWRAP,OID:ecdsa-with-SHA256
signature = FORMAT:HEX,BITSTRING:$2
[content]
version = INTEGER:0
subject = SEQUENCE:subject
key = SEQUENCE:key
attributes = IMPLICIT:0,SET:none
[subject]
group = SETWRAP,SEQUENCE:group
user = SETWRAP,SEQUENCE:user
[group]
type = OID:organizationName
value = UTF8:system:nodes
[user]
type = OID:commonName
value = UTF8:system:node:$node
[key]
algorithm = SEQUENCE:curve
point = FORMAT:HEX,BITSTRING:$point
[curve]
type = OID:id-ecPublicKey
name = OID:prime256v1
[none]
END
}
signature=$(encode content '' | openssl dgst -sha256 -sign "$key" -hex) || exit
encode request "${signature##* }" | openssl req -inform DER -verify
