# shellcheck shell=sh
# Prints the host's addresses and the size of a program. Then, for each pair of kind and file, prints
# the time of the last change and, in base64, the part of the file that is no secret.
export LC_ALL=C

certificates() { sed -n '/-----BEGIN CERTIFICATE/,/-----END CERTIFICATE/p'; }

# A file can have several keys, each as a private key, a public key or a certificate.
keys() {
  awk '/-----BEGIN / { reader = "" }
    /-----BEGIN .*PRIVATE KEY/ { reader = "openssl pkey -passin pass: -pubout" }
    /-----BEGIN RSA PUBLIC KEY/ { reader = "openssl rsa -RSAPublicKey_in -pubout" }
    /-----BEGIN PUBLIC KEY/ { reader = "cat" }
    /-----BEGIN CERTIFICATE/ { reader = "openssl x509 -noout -pubkey" }
    reader != "" { print | reader }
    /-----END / && reader != "" { if (close(reader)) exit 1; reader = "" }'
}

# Puts a digest in place of each word that can be a key: the shortest has 24 letters in base64.
encryption() {
  awk -v digest='sha256sum | head -c 8' '{
    while (match($0, "[A-Za-z0-9+/=]+")) {
      word = substr($0, RSTART, RLENGTH)
      printf "%s", substr($0, 1, RSTART - 1)
      $0 = substr($0, RSTART + RLENGTH)
      if (length(word) < 24 || word == "customresourcedefinitions") printf "%s", word
      else { printf "sha256-"; fflush(); print word | digest; if (close(digest)) exit 1 }
    }
    print
  }'
}

echo "addresses=$(own_addresses)"
stat -L -c size=%s -- "$1" 2> /dev/null
shift
i=0
while [ $# -gt 0 ]; do
  if [ -f "$2" ] && part=$(
    case $1 in
      CERTIFICATES) certificates ;;
      KEYS) keys ;;
      ENCRYPTION) encryption ;;
    esac 2> /dev/null < "$2"
  ); then
    stat -L -c "changed$i=%Z" -- "$2"
    echo "part$i=$(printf %s "$part" | base64 | tr -d '\n')"
  fi
  i=$((i + 1))
  shift 2
done
