# shellcheck shell=sh
# NAME ADDRESS OTHER_NAME OTHER_ADDRESS STEP [ARGUMENT]...: one step on one of two kubeadm masters.
set -eu
name=$1 address=$2 other=$3 other_url=https://$4:2380 step=$5
shift 5
url=https://$address:2380
members=$name=$url,$other=$other_url
PATH=$PATH:/usr/local/lib/lab-etcd
# The drill's files outlast a reset. Those of the operator do not.
saved=/root/drill work=/root/by-hand
mkdir -p $saved $work
cd /etc/kubernetes

# await SECONDS COMMAND...
await() {
  end=$(($(date +%s) + $1))
  shift
  until "$@" > $saved/awaited 2>&1; do
    [ "$(date +%s)" -lt $end ] || { echo "gave up on: $*"; tail -n 1 $saved/awaited; return 1; }
    sleep 0.5
  done
}
etcd_client() {
  etcdctl --cacert pki/etcd/ca.crt --cert pki/etcd/healthcheck-client.crt --key pki/etcd/healthcheck-client.key "$@"
}
has_leader() { etcd_client get --keys-only "/registry/leases/kube-system/$1" | grep -q .; }
# Kills the containers that match a filter of ctr. Succeeds if none was left.
kill_containers() {
  ids=$(ctr -n k8s.io containers ls -q "$@" | grep -xF "$(ctr -n k8s.io tasks ls -q)") || return 0
  for id in $ids; do ctr -n k8s.io tasks kill -a -s KILL "$id" & done
  wait
  return 1
}
stop_all() {
  systemctl stop kubelet
  await 60 kill_containers
}
# sign NAME AUTHORITY DAYS: issues NAME.crt again. With 0 days, it expires at once.
sign() {
  openssl x509 -x509toreq -in "$1.crt" -key "$1.key" -copy_extensions copy \
    -ext keyUsage,extendedKeyUsage,subjectAltName -out $work/request
  openssl x509 -req -in $work/request -copy_extensions copy -CA "$2.crt" -CAkey "$2.key" \
    -set_serial "$(date +%s%N)" -days "$3" -out "$1.crt"
}
sign_kubeconfig() {
  sed -n 's/.*client-certificate-data: //p' "$1" | base64 -d > $work/client.crt
  sed -n 's/.*client-key-data: //p' "$1" | base64 -d > $work/client.key
  sign $work/client pki/ca "$2"
  sed -i "s|\(client-certificate-data: \).*|\1$(base64 -w0 $work/client.crt)|" "$1"
}
# Prints the certificates that an authority has issued.
issued_by() {
  for file in pki/*.crt pki/etcd/*.crt; do
    case $file in *ca.crt) continue ;; esac
    if openssl verify -no-CApath -no-CAstore -CAfile "$1.crt" "$file" > /dev/null 2>&1; then echo "$file"; fi
  done
}

case $step in
  # The lab.
  encrypt) sed -i "s|^    - kube-apiserver\$|&\n    - --encryption-provider-config=$1|" manifests/kube-apiserver.yaml ;;
  snapshot) etcd_client snapshot save "$saved/$1.db" ;;
  pass-revisions)
    curl -fsS --noproxy '*' --parallel --cacert pki/etcd/ca.crt --cert pki/etcd/server.crt --key pki/etcd/server.key \
      -d '{"key":"eA=="}' "https://127.0.0.1:2379/v3/kv/put?[1-$1]" > /dev/null ;;
  save)
    cd /
    tar -Scf $saved/disk.tar etc/kubernetes var/lib/etcd var/lib/kubelet/pki var/lib/kubelet/*.yaml var/lib/kubelet/*.env ;;
  reset)
    stop_all
    # The errors and restart counts of one fault must not count for the next.
    ctr -n k8s.io containers ls -q | xargs -r ctr -n k8s.io containers rm
    systemctl restart containerd
    rm -rf $work manifests/* pki /var/lib/etcd* /var/lib/kubelet/pki /var/log/pods/* /var/log/containers/*
    tar -C / -xf $saved/disk.tar
    journalctl --quiet --rotate --vacuum-size=1 ;;
  await-leader) await 90 has_leader "$1" ;;
  await-process) await 90 pgrep -x "$1" ;;
  await-api) await 90 curl -fsS --noproxy '*' -m 3 --cacert pki/ca.crt "https://$address:6443/readyz" ;;
  find-in-data)
    # A running etcd keeps its folder, also if that was moved.
    db=/var/lib/etcd/member/snap/db
    if pid=$(pgrep -nx etcd) && cp "/proc/$pid/root$db" $saved/read.db 2> /dev/null; then db=$saved/read.db; fi
    [ ! -e $db ] || LC_ALL=C grep -aoE "$1" $db | sort -u ;;

  # Other values.
  new-key)
    openssl ecparam -name prime256v1 -genkey -noout -out $work/key
    for file; do
      case $file in
        *.pub) openssl pkey -in $work/key -pubout -out "$file" ;;
        *) cat $work/key > "$file" ;;
      esac
    done ;;
  new-authority)
    issued=$(issued_by "$1")
    openssl req -x509 -newkey rsa:2048 -nodes -subj "/CN=${1##*/}" -days 3650 -keyout "$1.key" -out "$1.crt"
    for file in $issued; do sign "${file%.crt}" "$1" 365; done ;;

  # Procedures.
  stop) stop_all ;;
  start) systemctl restart kubelet ;;
  restart) stop_all; systemctl start kubelet ;;
  stop-pods)
    for pod; do mv "manifests/$pod.yaml" $work; done
    for pod; do await 60 kill_containers "labels.\"io.kubernetes.pod.name\"==$pod-$name"; done ;;
  start-pods) for pod; do mv "$work/$pod.yaml" manifests; done ;;
  move-data) mv /var/lib/etcd /var/lib/etcd.old ;;
  copy-snapshot) cp "$saved/$1.db" $work/snapshot.db ;;
  name-members) echo "--name $name --initial-cluster $members --initial-advertise-peer-urls $url" > $work/flags ;;
  restore)
    touch $work/flags
    xargs etcdutl snapshot restore $work/snapshot.db --data-dir /var/lib/etcd < $work/flags ;;
  # etcd refuses a change of members shortly after they have connected, so both are repeated.
  remove-member) await 10 etcd_client member remove "$(etcd_client member list | grep -F "$url" | cut -d, -f1)" ;;
  add-other) await 7 etcd_client member add "$other" --peer-urls "$other_url" ;;
  set-cluster)
    sed -e /--initial-cluster-state=/d \
      -e "s|--initial-cluster=.*|--initial-cluster=$members\n    - --initial-cluster-state=existing|" \
      manifests/etcd.yaml > $work/edited
    mv $work/edited manifests/etcd.yaml ;;
  expire)
    for file; do
      case $file in
        *.conf) sign_kubeconfig "$file" 0 ;;
        *etcd*) sign "pki/${file%.crt}" pki/etcd/ca 0 ;;
        *) sign "pki/${file%.crt}" pki/ca 0 ;;
      esac
    done ;;
  renew)
    # Without these settings, kubeadm asks the API and the network.
    cat > $work/kubeadm.yaml << END
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
localAPIEndpoint: {advertiseAddress: $address}
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: $(kubeadm version -o short)
END
    kubeadm certs renew "$1" --config $work/kubeadm.yaml ;;
  *) echo "there is no step $step"; exit 2 ;;
esac
