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
    - until curl -sfk -o /dev/null https://127.0.0.1:6443/readyz; do sleep 0.3; done
  containers:
  - name: kube-controller-manager
    image: registry.k8s.io/kube-controller-manager:v@KUBERNETES@
    command:
    - kube-controller-manager
    - --kubeconfig=/etc/kubernetes/controller-manager.conf
    - --authentication-kubeconfig=/etc/kubernetes/controller-manager.conf
    - --authorization-kubeconfig=/etc/kubernetes/controller-manager.conf
    - --bind-address=127.0.0.1
    - --controllers=*,-certificatesigningrequest-approving-controller
    - --use-service-account-credentials=true
    - --leader-elect=true
    - --cluster-name=lab
    - --client-ca-file=/etc/kubernetes/pki/ca.crt
    - --root-ca-file=/etc/kubernetes/pki/ca.crt
    - --cluster-signing-cert-file=/etc/kubernetes/pki/ca.crt
    - --cluster-signing-key-file=/etc/kubernetes/pki/ca.key
    - --service-account-private-key-file=/etc/kubernetes/pki/sa.key
    volumeMounts:
    - {name: kubernetes, mountPath: /etc/kubernetes, readOnly: true}
  volumes:
  - {name: kubernetes, hostPath: {path: /etc/kubernetes}}
