# etcd as masters of OpenShift 4.12 to 4.17 have it (github.com/openshift/cluster-etcd-operator,
# bindata/etcd). Two things take less time here. All containers end when they are told to; there, etcdctl
# takes 30 s. Only ports that are listened on are waited for; there, also those of connections that ended
# within the last minute.
apiVersion: v1
kind: Pod
metadata:
  name: etcd
  namespace: openshift-etcd
  labels: {app: etcd, k8s-app: etcd, etcd: "true", revision: "REVISION"}
  annotations: {kubectl.kubernetes.io/default-container: etcd}
spec:
  hostNetwork: true
  priorityClassName: system-node-critical
  tolerations:
  - operator: Exists
  initContainers:
  - name: etcd-resources-copy
    image: ${IMAGE}
    command: [/bin/sh, -c, "cp -p /etc/kubernetes/static-pod-certs/configmaps/etcd-scripts/*.sh /usr/local/bin"]
    securityContext: {privileged: true}
    volumeMounts:
    - {name: cert-dir, mountPath: /etc/kubernetes/static-pod-certs}
    - {name: usr-local-bin, mountPath: /usr/local/bin}
  containers:
  - name: etcdctl
    image: ${IMAGE}
    command: [/bin/bash, -c, "trap 'exit 0' TERM; sleep infinity & wait"]
    env:
${COMPUTED_ENV_VARS}
    volumeMounts:
    - {name: static-pod-dir, mountPath: /etc/kubernetes/manifests}
    - {name: resource-dir, mountPath: /etc/kubernetes/static-pod-resources}
    - {name: cert-dir, mountPath: /etc/kubernetes/static-pod-certs}
    - {name: data-dir, mountPath: /var/lib/etcd/}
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
      ETCD_INITIAL_CLUSTER=$(discover-etcd-initial-cluster \
        --cacert="$authority" --cert="$pairs/etcd-peer-NODE_NAME.crt" --key="$pairs/etcd-peer-NODE_NAME.key" \
        --endpoints="${ALL_ETCD_ENDPOINTS}" --data-dir=/var/lib/etcd \
        --target-peer-url-host="${NODE_NODE_ENVVAR_NAME_ETCD_URL_HOST}" --target-name=NODE_NAME)
      export ETCD_INITIAL_CLUSTER
      export ETCD_NAME=${NODE_NODE_ENVVAR_NAME_ETCD_NAME}
      while [ -n "$(ss -Htln '( sport = 2379 or sport = 2380 or sport = 9978 )')" ]; do
        echo "another etcd still has its ports"
        sleep 1
      done
      exec etcd --logger=zap --log-level=${VERBOSITY} --snapshot-count=10000 \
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
    startupProbe: {httpGet: {port: 9980, path: readyz, scheme: HTTPS}, periodSeconds: 1, failureThreshold: 180}
    readinessProbe: {httpGet: {port: 9980, path: readyz, scheme: HTTPS}, timeoutSeconds: 30, periodSeconds: 5, failureThreshold: 5}
    livenessProbe: {httpGet: {port: 9980, path: healthz, scheme: HTTPS}, timeoutSeconds: 30, periodSeconds: 5, failureThreshold: 5}
    securityContext: {privileged: true}
    volumeMounts:
    - {name: static-pod-dir, mountPath: /etc/kubernetes/manifests}
    - {name: resource-dir, mountPath: /etc/kubernetes/static-pod-resources}
    - {name: cert-dir, mountPath: /etc/kubernetes/static-pod-certs}
    - {name: data-dir, mountPath: /var/lib/etcd/}
  - name: etcd-metrics
    image: ${IMAGE}
    command: [/bin/sh, -c, exec etcd grpc-proxy start]
    securityContext: {privileged: true}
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
  - {name: resource-dir, hostPath: {path: /etc/kubernetes/static-pod-resources/etcd-pod-REVISION}}
  - {name: cert-dir, hostPath: {path: /etc/kubernetes/static-pod-resources/etcd-certs}}
  - {name: data-dir, hostPath: {path: /var/lib/etcd}}
  - {name: usr-local-bin, hostPath: {path: /usr/local/bin}}
