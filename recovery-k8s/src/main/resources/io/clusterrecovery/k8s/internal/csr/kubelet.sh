# Looks at the kubelet of this host: "kubelet START TICKS UPTIME", "serving true" if it asks for its
# serving certificate, "no certificate" if it can be given its first client certificate,
# "expired certificate" if it can be given another one, and "key FILE DIGEST" for each key on its disk.

tick=$(getconf CLK_TCK 2>/dev/null || echo 100)

for pid in $found; do
  stat=$(cat "/proc/$pid/stat" 2>/dev/null) || continue
  set -- ${stat##*) }
  read -r up idle </proc/uptime
  echo "kubelet ${20} $tick $up"

  # A later word overrides an earlier one, as with the kubelet. What cannot be read says nothing.
  root=/proc/$pid/root
  config=$(flag "$pid" config)
  more=$(flag "$pid" config-dir)
  if [ -z "$config" ] || [ -r "$root$config" ]; then
    echo "serving false"
    grep -h serverTLSBootstrap ${config:+"$root$config"} ${more:+"$root$more"/*.conf} \
      2>/dev/null </dev/null |
      sed -n 's/^[^#]*serverTLSBootstrap"*[[:blank:]]*:[[:blank:]]*\([A-Za-z]*\).*/serving \1/p'
  fi
  words "$pid" |
    sed -n 's/^--rotate-server-certificates$/serving true/p
      s/^--rotate-server-certificates=/serving /p'

  ! lacks_certificate "$pid" || echo "no certificate"
  ! has_expired_certificate "$pid" || echo "expired certificate"
  cd "$root$(pki "$pid")" 2>/dev/null || continue
  for key in kubelet-client-current.pem kubelet-server-current.pem kubelet-client.key.tmp \
    kubelet-client-recovery.key; do
    [ -e "$key" ] || continue
    digest=$(openssl pkey -in "$key" -pubout -outform DER 2>/dev/null | sha256sum)
    echo "key $key $digest"
  done
done
