# etcd on the data of a snapshot that cluster-restore.sh put aside, as a new cluster of one. It starts only
# once: a second time there is data.
apiVersion: v1
kind: Pod
metadata:
  name: etcd
  namespace: openshift-etcd
  labels: {app: etcd, k8s-app: etcd, etcd: "true", revision: "REVISION"}
spec:
  hostNetwork: true
  priorityClassName: system-node-critical
  tolerations:
  - operator: Exists
  containers:
  - name: etcd
    image: ${IMAGE}
    command:
    - /bin/sh
    - -c
    - |
      set -euo pipefail
      certs=/etc/kubernetes/static-pod-certs
      authority=$certs/configmaps/etcd-serving-ca/ca-bundle.crt
      pairs=$certs/secrets/etcd-all-certs
      aside=/var/lib/etcd-backup data=/var/lib/etcd
      if [ -n "$(ls -A "$data")" ]; then
        echo "please delete the contents of data directory before restoring, running the restore script will do this for you"
        exit 1
      fi
      if [ ! -f "$aside/snapshot.db" ]; then
        echo "please make a copy of the snapshot db file, then move that copy to $aside/snapshot.db"
        exit 1
      fi
      size=$(stat --format=%s "$aside/snapshot.db")
      sleep 5
      if [ "$size" != "$(stat --format=%s "$aside/snapshot.db")" ]; then
        echo "file size has changed since last 5 seconds, retry sometime after copying is complete"
        exit 1
      fi
      # The script changes this line where revisions shall be raised.
      export ETCD_ETCDCTL_RESTORE_ENABLE_BUMP="false"
      raise=''
      [ "$ETCD_ETCDCTL_RESTORE_ENABLE_BUMP" = false ] || raise='--bump-revision=1000000000 --mark-compacted'
      id=$(uuidgen)
      name=${NODE_NODE_ENVVAR_NAME_ETCD_NAME} peer=https://${NODE_NODE_ENVVAR_NAME_ETCD_URL_HOST}:2380
      echo "restoring to a single node cluster"
      etcdutl snapshot restore "$aside/snapshot.db" --name="$name" --initial-cluster="$name=$peer" \
        --initial-cluster-token="openshift-etcd-$id" --initial-advertise-peer-urls="$peer" \
        --data-dir="$data/restore-$id" $raise
      mv "$data/restore-$id"/* "$data/"
      rmdir "$data/restore-$id"
      rm "$aside/snapshot.db"
      export ETCD_NAME=$name ETCD_INITIAL_CLUSTER=$name=$peer
      exec etcd --logger=zap --log-level=${VERBOSITY} \
        --cert-file="$pairs/etcd-serving-NODE_NAME.crt" --key-file="$pairs/etcd-serving-NODE_NAME.key" \
        --trusted-ca-file="$authority" --client-cert-auth=true \
        --peer-cert-file="$pairs/etcd-peer-NODE_NAME.crt" --peer-key-file="$pairs/etcd-peer-NODE_NAME.key" \
        --peer-trusted-ca-file="$authority" --peer-client-cert-auth=true \
        --initial-advertise-peer-urls="https://${NODE_NODE_ENVVAR_NAME_IP}:2380" \
        --advertise-client-urls="https://${NODE_NODE_ENVVAR_NAME_IP}:2379" \
        --listen-client-urls=https://${LISTEN_ON_ALL_IPS}:2379 --listen-peer-urls=https://${LISTEN_ON_ALL_IPS}:2380 \
        --listen-metrics-urls=https://${LISTEN_ON_ALL_IPS}:9978 --metrics=extensive
    env:
${COMPUTED_ENV_VARS}
    readinessProbe: {tcpSocket: {port: 2380}, initialDelaySeconds: 3, periodSeconds: 5, timeoutSeconds: 5, failureThreshold: 3}
    securityContext: {privileged: true}
    volumeMounts:
    - {name: static-pod-dir, mountPath: /etc/kubernetes/manifests}
    - {name: cert-dir, mountPath: /etc/kubernetes/static-pod-certs}
    - {name: data-dir, mountPath: /var/lib/etcd/}
    - {name: backup-dir, mountPath: /var/lib/etcd-backup/}
  volumes:
  - {name: static-pod-dir, hostPath: {path: /etc/kubernetes/manifests}}
  - {name: cert-dir, hostPath: {path: /etc/kubernetes/static-pod-resources/etcd-certs}}
  - {name: data-dir, hostPath: {path: /var/lib/etcd}}
  - {name: backup-dir, hostPath: {path: /var/lib/etcd-backup}}
