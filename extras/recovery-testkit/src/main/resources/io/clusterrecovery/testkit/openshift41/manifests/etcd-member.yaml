# etcd as masters of OpenShift 4.1 and 4.2 have it: found by SRV records, named after its pod.
apiVersion: v1
kind: Pod
metadata:
  name: etcd-member
  namespace: openshift-etcd
  labels:
    k8s-app: etcd
spec:
  hostNetwork: true
  priorityClassName: system-node-critical
  initContainers:
  - name: discovery
    image: quay.lab.test/openshift/machine-config-operator:4.1
    command: [/usr/bin/setup-etcd-environment]
    args:
    - "run"
    - "--discovery-srv=lab.test"
    - "--output-file=/run/etcd/environment"
    volumeMounts:
    - {name: discovery, mountPath: /run/etcd}
  - name: certs
    image: quay.lab.test/openshift/kube-client-agent:4.1
    command:
    - /bin/sh
    - -c
    - |
      set -eu
      source /run/etcd/environment
      for role in server peer metric; do
        [ -e "/etc/ssl/etcd/system:etcd-$role:$ETCD_DNS_NAME.crt" ] || kube-client-agent request \
          --kubeconfig=/etc/kubernetes/kubeconfig \
          --orgname="system:etcd-${role}s" \
          --assetsdir=/etc/ssl/etcd \
          --dnsnames="$ETCD_DNS_NAME" \
          --commonname="system:etcd-$role:$ETCD_DNS_NAME" \
          --ipaddrs="$ETCD_IPV4_ADDRESS"
      done
    volumeMounts:
    - {name: discovery, mountPath: /run/etcd}
    - {name: certs, mountPath: /etc/ssl/etcd}
    - {name: kubeconfig, mountPath: /etc/kubernetes/kubeconfig}
  containers:
  - name: etcd-member
    image: quay.lab.test/openshift/etcd:4.1
    resources: {requests: {cpu: 300m}}
    command:
    - /bin/sh
    - -c
    - |
      set -euo pipefail
      source /run/etcd/environment
      set -a
      source /etc/etcd/etcd.conf
      set +a
      exec etcd \
        #only 4.1
        --discovery-srv lab.test \
        #end
        --initial-advertise-peer-urls=https://${ETCD_IPV4_ADDRESS}:2380 \
        --cert-file=/etc/ssl/etcd/system:etcd-server:${ETCD_DNS_NAME}.crt \
        --key-file=/etc/ssl/etcd/system:etcd-server:${ETCD_DNS_NAME}.key \
        --trusted-ca-file=/etc/ssl/etcd/ca.crt \
        --client-cert-auth=true \
        --peer-cert-file=/etc/ssl/etcd/system:etcd-peer:${ETCD_DNS_NAME}.crt \
        --peer-key-file=/etc/ssl/etcd/system:etcd-peer:${ETCD_DNS_NAME}.key \
        --peer-trusted-ca-file=/etc/ssl/etcd/ca.crt \
        --peer-client-cert-auth=true \
        --advertise-client-urls=https://${ETCD_IPV4_ADDRESS}:2379 \
        --listen-client-urls=https://0.0.0.0:2379 \
        --listen-peer-urls=https://0.0.0.0:2380
    env:
    - {name: ETCD_DATA_DIR, value: /var/lib/etcd}
    - name: ETCD_NAME
      valueFrom:
        fieldRef:
          fieldPath: metadata.name
    volumeMounts:
    - {name: discovery, mountPath: /run/etcd}
    - {name: certs, mountPath: /etc/ssl/etcd}
    - {name: conf, mountPath: /etc/etcd}
    - {name: data-dir, mountPath: /var/lib/etcd}
  volumes:
  - {name: discovery, hostPath: {path: /run/etcd}}
  - {name: certs, hostPath: {path: /etc/kubernetes/static-pod-resources/etcd-member}}
  - {name: kubeconfig, hostPath: {path: /etc/kubernetes/kubeconfig}}
  - {name: conf, hostPath: {path: /etc/etcd}}
  - {name: data-dir, hostPath: {path: /var/lib/etcd}}
