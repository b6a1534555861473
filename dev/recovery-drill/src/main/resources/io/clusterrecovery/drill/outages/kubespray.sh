# shellcheck shell=sh
# Gives a stopped master of kubeadm the layout of github.com/kubernetes-sigs/kubespray at 46dbdd399
# (roles/etcd, roles/kubernetes/preinstall): etcd is a unit with its own names and certificates, each
# API server lists all members, and kubeadm's certificates are in /etc/kubernetes/ssl.
# Arguments: the addresses of master-0, master-1 and so on.
set -eu
host=$(uname -n) certs=/etc/ssl/etcd/ssl number=0 peers='' servers=''
for each; do
  if [ "$host" = master-$number ]; then
    address=$each member=etcd$((number + 1))
  else
    echo "$each master-$number" >> /etc/hosts
  fi
  number=$((number + 1))
  peers=$peers,etcd$number=https://$each:2380 servers=$servers,https://$each:2379
done

cd /etc/kubernetes
mkdir -p $certs
mv pki/etcd/ca.crt $certs/ca.pem
mv pki/etcd/peer.crt "$certs/member-$host.pem"
mv pki/etcd/peer.key "$certs/member-$host-key.pem"
mv pki/apiserver-etcd-client.crt "$certs/node-$host.pem"
mv pki/apiserver-etcd-client.key "$certs/node-$host-key.pem"
rm -r pki/etcd manifests/etcd.yaml
mv pki ssl
ln -s /etc/kubernetes/ssl pki
sed -i s,/etc/kubernetes/pki,/etc/kubernetes/ssl, manifests/*.yaml
sed -i "s|--etcd-servers=.*|--etcd-servers=${servers#,}|
  s|--etcd-cafile=.*|--etcd-cafile=$certs/ca.pem|
  s|--etcd-certfile=.*|--etcd-certfile=$certs/node-$host.pem|
  s|--etcd-keyfile=.*|--etcd-keyfile=$certs/node-$host-key.pem|
  s|^    volumeMounts:|&\n    - {name: etcd-certs-0, mountPath: $certs, readOnly: true}|
  s|^  volumes:|&\n  - {name: etcd-certs-0, hostPath: {path: $certs}}|" manifests/kube-apiserver.yaml

cp /usr/local/lib/lab-etcd/* /usr/local/bin/
cat > /etc/etcd.env << END
ETCD_NAME=$member
ETCD_DATA_DIR=/var/lib/etcd
ETCD_ADVERTISE_CLIENT_URLS=https://$address:2379
ETCD_LISTEN_CLIENT_URLS=https://$address:2379,https://127.0.0.1:2379
ETCD_INITIAL_ADVERTISE_PEER_URLS=https://$address:2380
ETCD_LISTEN_PEER_URLS=https://$address:2380
ETCD_INITIAL_CLUSTER=${peers#,}
ETCD_INITIAL_CLUSTER_STATE=existing
ETCD_INITIAL_CLUSTER_TOKEN=k8s_etcd
ETCD_ELECTION_TIMEOUT=5000
ETCD_HEARTBEAT_INTERVAL=250
END
for side in ETCD ETCD_PEER; do
  cat >> /etc/etcd.env << END
${side}_TRUSTED_CA_FILE=$certs/ca.pem
${side}_CERT_FILE=$certs/member-$host.pem
${side}_KEY_FILE=$certs/member-$host-key.pem
${side}_CLIENT_CERT_AUTH=true
END
done
cat > /etc/systemd/system/etcd.service << END
[Service]
Type=notify
EnvironmentFile=/etc/etcd.env
ExecStart=/usr/local/bin/etcd
Restart=always
RestartSec=10s
[Install]
WantedBy=multi-user.target
END
systemctl enable --now --no-block etcd
