# shellcheck shell=sh
# Makes the image of the drill's pods. Sourced by the host's make-images, whose functions it uses.
: "${work:?}"
with_libraries "$work/drill" /bin/sh /usr/sbin/haproxy /usr/bin/curl /usr/bin/ip /usr/bin/jq /usr/bin/mv \
  /usr/bin/sleep /opt/drill/pod-network.sh /opt/drill/web.cfg
image localhost/drill:1 "$work/drill" /bin/sh
