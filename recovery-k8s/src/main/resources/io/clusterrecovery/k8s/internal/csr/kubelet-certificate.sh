# Gives the kubelet the client certificate from standard input, with the key that was made for it, in
# the way in which kubelets store theirs (client-go, util/certificate/certificate_store.go). What
# began goes on without the connection.
trap '' HUP PIPE
key=kubelet-client-recovery.key
current=kubelet-client-current.pem
public() { openssl pkey -in "$1" -pubout; }

cd "/proc/$main/root$(pki "$main")" && [ -s "$key" ] || exit
if [ ! -e "$current" ] || expired "$current"; then
  umask 077
  pair=kubelet-client-$(date +%Y-%m-%d-%H-%M-%S).pem
  cat - "$key" >"$pair.new" || exit
  [ "$(openssl x509 -in "$pair.new" -noout -pubkey)" = "$(public "$key")" ] || exit
  mv "$pair.new" "$pair" && ln -sf "$pair" kubelet-client-updated.pem &&
    mv -f kubelet-client-updated.pem "$current" || exit
fi
# By now the kubelet may have got another certificate by itself.
if [ "$(public "$current")" = "$(public "$key")" ]; then
  systemctl restart kubelet.service || exit
fi
rm -f "$key"
