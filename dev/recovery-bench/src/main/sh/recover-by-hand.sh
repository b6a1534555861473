#!/usr/bin/env bash
# The recovery from lost masters as an expert would write it down for the night: what bin/bench
# recover is measured against. It does every step of the procedure, takes each shortcut that a skilled
# person knows, does at the same time what can be, and proves nothing.
#
# It is told by its environment, as lab.env has it: LAB_SSH_CONFIG, ETCDCTL_*, KUBECONFIG,
# AWS_ENDPOINT_URL, LAB_ZONE, LAB_ZONE_ID, LAB_DNS_TTL, LAB_TG_INTERNAL_ARN, LAB_TG_EXTERNAL_ARN,
# LAB_SNAPSHOT, LAB_BACKUPS; LAB_SURVIVOR is name=address, LAB_LOST and LAB_NEW are two of these each.
set -euo pipefail
export LC_ALL=C # a point in $EPOCHREALTIME

survivor=${LAB_SURVIVOR%=*} survivor_ip=${LAB_SURVIVOR#*=}
read -r -a lost <<< "$LAB_LOST"
read -r -a new <<< "$LAB_NEW"
sockets=$(mktemp -d)
trap 'rm -rf "$sockets"' EXIT
options=(-q -F "$LAB_SSH_CONFIG" -o ControlMaster=auto -o ControlPersist=60
  -o "ControlPath=$sockets/%h")

on() {
  local host=$1
  shift
  ssh "${options[@]}" "$host" "$@"
}

# phase NAME COMMAND... prints when the command began and ended.
phase() {
  local name=$1 begin=$EPOCHREALTIME
  shift
  "$@"
  echo "phase $begin $EPOCHREALTIME $name"
}

until_true() {
  until "$@" > /dev/null 2>&1; do sleep 0.25; done
}

# for_each FUNCTION WORD... calls the function with each word, all at the same time.
for_each() {
  local function=$1 word job jobs=()
  shift
  for word in "$@"; do
    "$function" "$word" &
    jobs+=($!)
  done
  for job in "${jobs[@]}"; do wait "$job"; done
}

call() { "$1"; }

together() { for_each call "$@"; }

aws() {
  local service=$1
  shift
  curl -sf --aws-sigv4 "aws:amz:us-east-1:$service" --user lab:lab "$@"
}

balancing() {
  local words=()
  for word in "$@"; do words+=(--data-urlencode "$word"); done
  aws elasticloadbalancing "$AWS_ENDPOINT_URL/" --data-urlencode Version=2015-12-01 "${words[@]}"
}

save_old_state() {
  etcdctl snapshot save "$LAB_BACKUPS/before.db" > /dev/null 2>&1 || echo "etcd gives no snapshot"
}

restore_aside() {
  scp "${options[@]}" "$LAB_SNAPSHOT" "$survivor:snapshot.db"
  on "$survivor" sudo sh -es << RESTORE
ETCDCTL_API=3 etcdutl snapshot restore /home/core/snapshot.db --data-dir /var/lib/etcd.new \
  --name $survivor --initial-cluster $survivor=https://etcd-0.$LAB_ZONE:2380 \
  --initial-advertise-peer-urls https://etcd-0.$LAB_ZONE:2380 \
  --initial-cluster-token recovered-$(date +%s) \
  --bump-revision 1000000000 --mark-compacted > /dev/null 2>&1
rm /home/core/snapshot.db
RESTORE
}

# Without quorum, the API server does not end on SIGTERM, and systemd would wait for 90 seconds.
restore_quorum() {
  together save_old_state restore_aside
  on "$survivor" sudo sh -es << SWAP
systemctl kill --signal=KILL kube-apiserver kube-controller-manager etcd 2> /dev/null || true
systemctl stop kube-apiserver kube-controller-manager etcd
mv /var/lib/etcd /var/lib/etcd.before
mv /var/lib/etcd.new /var/lib/etcd
systemctl start etcd
SWAP
  until_true etcdctl endpoint health
}

delete_key() { etcdctl del "$1" > /dev/null; }

# The controllers would wait until the lease of their dead leader runs out.
delete_old_leases() {
  for_each delete_key /registry/leases/kube-system/kube-controller-manager \
    "/registry/masterleases/${lost[0]#*=}" "/registry/masterleases/${lost[1]#*=}"
}

start_api() {
  on "$survivor" sudo systemctl start kube-apiserver
  until_true kubectl get --raw /readyz
  on "$survivor" sudo systemctl start kube-controller-manager
}

delete_lost_nodes() { kubectl delete node --wait=false "${lost[@]%=*}" > /dev/null; }

# A kubelet that found no API pauses for up to 32 seconds before it asks for a certificate again.
restart_kubelet() { on "$1" sudo systemctl restart kubelet; }

restart_kubelets() { for_each restart_kubelet "${new[@]%=*}"; }

# Approves what is pending. Client certificates come first; then the kubelets ask for serving ones.
approved() {
  local requests pending
  requests=$(kubectl get csr -o go-template='{{range .items}}
    {{- if not .status.conditions}}pending {{.metadata.name}}
    {{- else if .status.certificate}}{{.spec.signerName}} {{.spec.username}}{{end}}{{"\n"}}{{end}}')
  pending=$(sed -n 's/^pending //p' <<< "$requests")
  # shellcheck disable=SC2086
  [ -z "$pending" ] || kubectl certificate approve $pending
  grep -q "kubelet-serving system:node:${new[0]%=*}$" <<< "$requests" &&
    grep -q "kubelet-serving system:node:${new[1]%=*}$" <<< "$requests"
}

ready() { [ "$(kubectl get nodes "$survivor" "${new[@]%=*}" | grep -c ' Ready ')" = 3 ]; }

admit_nodes() {
  phase "start the API and the controllers" start_api
  phase "delete lost nodes, restart kubelets" together delete_lost_nodes restart_kubelets
  phase "approve certificates" until_true approved
  phase "wait for the nodes" until_true ready
}

in_sync() { aws route53 "$AWS_ENDPOINT_URL/2013-04-01/change/$1" | grep -q INSYNC; }

correct_dns() {
  local i changes='' change
  for i in 0 1; do
    changes+="<Change><Action>UPSERT</Action><ResourceRecordSet><Name>etcd-$((i + 1)).$LAB_ZONE.</Name>
<Type>A</Type><TTL>$LAB_DNS_TTL</TTL><ResourceRecords><ResourceRecord><Value>${new[i]#*=}</Value>
</ResourceRecord></ResourceRecords></ResourceRecordSet></Change>"
  done
  change=$(aws route53 "$AWS_ENDPOINT_URL/2013-04-01/hostedzone/$LAB_ZONE_ID/rrset/" --data-binary \
    "<ChangeResourceRecordSetsRequest xmlns=\"https://route53.amazonaws.com/doc/2013-04-01/\">
<ChangeBatch><Changes>$changes</Changes></ChangeBatch></ChangeResourceRecordSetsRequest>" |
    sed -n 's:.*<Id>/change/\([^<]*\)</Id>.*:\1:p')
  until_true in_sync "$change"
  # Resolvers may give the old addresses for so long. The SDK waits for that too.
  sleep "$LAB_DNS_TTL"
}

targets() { balancing Action=DescribeTargetHealth "TargetGroupArn=$1"; }

healthy() { [ "$(targets "$1" | grep -o '<State>healthy' | wc -l)" -ge 3 ]; }

drained() { ! targets "$1" | grep -q -e "<Id>${lost[0]#*=}<" -e "<Id>${lost[1]#*=}<"; }

# Dead targets serve nobody, so they drain while the new ones come up.
correct_group() {
  balancing Action=RegisterTargets "TargetGroupArn=$1" \
    "Targets.member.1.Id=${new[0]#*=}" "Targets.member.2.Id=${new[1]#*=}" > /dev/null
  balancing Action=DeregisterTargets "TargetGroupArn=$1" \
    "Targets.member.1.Id=${lost[0]#*=}" "Targets.member.2.Id=${lost[1]#*=}" > /dev/null
  until_true healthy "$1"
  until_true drained "$1"
}

correct_balancer() {
  phase "correct the load balancer" \
    for_each correct_group "$LAB_TG_INTERNAL_ARN" "$LAB_TG_EXTERNAL_ARN"
}

added() {
  id=$(etcdctl member add "$1" --learner --peer-urls "$2" |
    sed -n 's/^Member *\([0-9a-f]*\) added.*/\1/p')
  [ -n "$id" ]
}

grow_etcd() {
  local i name url members=$survivor=https://etcd-0.$LAB_ZONE:2380
  for i in 0 1; do
    name=${new[i]%=*} url=https://etcd-$((i + 1)).$LAB_ZONE:2380
    members+=,$name=$url
    until_true added "$name" "$url"
    on "$name" sudo sh -es << JOIN
rm -rf /var/lib/etcd
cat >> /etc/etcd/etcd.env << ENV
ETCD_INITIAL_ADVERTISE_PEER_URLS=$url
ETCD_INITIAL_CLUSTER=$members
ETCD_INITIAL_CLUSTER_STATE=existing
ENV
systemctl enable --quiet --no-reload etcd
systemctl start --no-block etcd
JOIN
    until_true etcdctl member promote "$id"
  done
  local all=https://$survivor_ip:2379,https://${new[0]#*=}:2379,https://${new[1]#*=}:2379
  until_true env ETCDCTL_ENDPOINTS="$all" etcdctl endpoint health
}

back_up() { etcdctl snapshot save "$LAB_BACKUPS/after.db" > /dev/null 2>&1; }

mkdir -p "$LAB_BACKUPS"
# DNS comes first, so that its TTL passes while the other work is done.
phase "correct DNS, wait for the TTL" correct_dns &
dns=$!
phase "restore quorum" restore_quorum
phase "delete old leases" delete_old_leases
together admit_nodes correct_balancer &
nodes=$!
wait "$dns"
phase "grow etcd" grow_etcd
wait "$nodes"
phase "take a fresh backup" back_up
