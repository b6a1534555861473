# shellcheck shell=sh
# Prints the host's time, and the certificates in files and kubeconfigs; never a key.
# Arguments: the files. One that does not exist is left out.
date +now=%s
for file in "$@"; do
  [ -f "$file" ] || continue
  data=$(sed -n 's/^ *client-certificate-data: *//p' "$file" | head -n 1)
  if [ -n "$data" ]; then
    printf 'certificate=%s\nembedded=%s\n' "$file" "$data"
  elif grep -q -e '-----BEGIN CERTIFICATE-----' "$file"; then
    echo "certificate=$file"
    sed -n '/-----BEGIN CERTIFICATE-----/,/-----END CERTIFICATE-----/p' "$file"
    echo
  fi
done
