# Gives the content of a small file. With a public key as $3, it is encrypted: see SealedRead.
reply
if [ -f "$1" ]; then
  # The secret is in no argument, and no file is written: the disk may be full.
  if [ -n "${3:-}" ] && secret=$(openssl rand -hex 32 2>/dev/null) &&
    sealed=$(printf '%s\n' "$3" | {
      printf %s "$secret" | openssl pkeyutl -encrypt -pubin -inkey /dev/fd/3 \
        -pkeyopt rsa_padding_mode:oaep 2>/dev/null | base64 -w0
    } 3<&0) && [ -n "$sealed" ]; then
    printf 'kind=file\nsecret=%s\n\n' "$sealed"
    { head -c "$2" -- "$1" || kill "$$"; } |
      SECRET=$secret openssl enc -aes-256-ctr -md sha256 -nosalt -pass env:SECRET
    exit
  fi
  printf 'kind=file\n\n'
  exec head -c "$2" -- "$1"
elif [ -e "$1" ] || [ -L "$1" ]; then
  printf 'kind=other\n\n'
else
  printf 'kind=absent\n\n'
fi
