# shellcheck shell=sh
# Prints the host's time, and the certificates in files and kubeconfigs; never a key.
# Arguments: the files. One that does not exist is left out.
date +now=%s
for file in "$@"; do
  [ -f "$file" ] || continue
  data=$(sed -n '/^ *client-certificate-data: */{s///p;q;}' "$file") || exit
  if [ -n "$data" ]; then
    printf 'certificate=%s\nembedded=%s\n' "$file" "$data"
  else
    data=$(sed -n '/-----BEGIN CERTIFICATE-----/,/-----END CERTIFICATE-----/p' "$file") || exit
    [ -z "$data" ] || printf 'certificate=%s\n%s\n\n' "$file" "$data"
  fi
done
