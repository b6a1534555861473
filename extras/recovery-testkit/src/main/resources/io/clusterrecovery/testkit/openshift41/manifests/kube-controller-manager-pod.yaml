apiVersion: v1
kind: Pod
metadata:
  name: kube-controller-manager
  namespace: kube-system
  labels: {app: kube-controller-manager}
spec:
  hostNetwork: true
  priorityClassName: system-node-critical
  initContainers:
  - name: wait-for-host-port
    image: quay.lab.test/openshift/machine-config-operator:4.1
    command:
    - /bin/sh
    - -c
    - until curl -sfk -o /dev/null https://127.0.0.1:6443/healthz; do sleep 0.3; done
  containers:
  - name: kube-controller-manager
    image: quay.lab.test/openshift/hyperkube:4.1
    resources: {requests: {cpu: 100m}}
    command:
    - kube-controller-manager
    - --kubeconfig=/etc/kubernetes/controller-manager.conf
    - --authentication-kubeconfig=/etc/kubernetes/controller-manager.conf
    - --authorization-kubeconfig=/etc/kubernetes/controller-manager.conf
    - --bind-address=127.0.0.1
    - --controllers=*,-csrapproving
    - --use-service-account-credentials=true
    - --leader-elect=true
    - --cluster-name=lab
    - --client-ca-file=/etc/kubernetes/pki/ca.crt
    - --root-ca-file=/etc/kubernetes/pki/ca.crt
    - --cluster-signing-cert-file=/etc/kubernetes/pki/ca.crt
    - --cluster-signing-key-file=/etc/kubernetes/pki/ca.key
    - --service-account-private-key-file=/etc/kubernetes/pki/sa.key
    volumeMounts:
    - {name: program, mountPath: /usr/local/bin/kube-controller-manager, readOnly: true}
    - {name: kubernetes, mountPath: /etc/kubernetes, readOnly: true}
  volumes:
  - {name: program, hostPath: {path: /usr/local/bin/kube-controller-manager}}
  - {name: kubernetes, hostPath: {path: /etc/kubernetes}}
