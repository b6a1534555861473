# etcd on the data it has, as a cluster of one: each start of the container throws all others out.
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
      authority=$certs/configmaps/etcd-all-bundles/server-ca-bundle.crt
      pairs=$certs/secrets/etcd-all-certs
      raise=1000000000
      if [ -f /var/lib/etcd/revision.json ]; then
        raise=$(jq -r '(.maxRaftIndex * 0.2 | floor)' /var/lib/etcd/revision.json)
      fi
      exec etcd --logger=zap --log-level=${VERBOSITY} --force-new-cluster --force-new-cluster-bump-amount="$raise" \
        --name="${NODE_NODE_ENVVAR_NAME_ETCD_NAME}" \
        --initial-cluster="${NODE_NODE_ENVVAR_NAME_ETCD_NAME}=https://${NODE_NODE_ENVVAR_NAME_ETCD_URL_HOST}:2380" \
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
  - name: etcd-readyz
    image: ${OPERATOR_IMAGE}
    command:
    - /bin/sh
    - -c
    - |
      exec cluster-etcd-operator readyz --target=https://localhost:2379 --listen-port=9980 \
        --serving-cert-file=/etc/kubernetes/static-pod-certs/secrets/etcd-all-certs/etcd-serving-NODE_NAME.crt \
        --serving-key-file=/etc/kubernetes/static-pod-certs/secrets/etcd-all-certs/etcd-serving-NODE_NAME.key \
        --client-cert-file=$(ETCDCTL_CERT) --client-key-file=$(ETCDCTL_KEY) --client-cacert-file=$(ETCDCTL_CACERT)
    env:
${COMPUTED_ENV_VARS}
    securityContext: {privileged: true}
    volumeMounts:
    - {name: cert-dir, mountPath: /etc/kubernetes/static-pod-certs}
  volumes:
  - {name: static-pod-dir, hostPath: {path: /etc/kubernetes/manifests}}
  - {name: cert-dir, hostPath: {path: /etc/kubernetes/static-pod-resources/etcd-certs}}
  - {name: data-dir, hostPath: {path: /var/lib/etcd}}
  - {name: backup-dir, hostPath: {path: /var/lib/etcd-backup}}
