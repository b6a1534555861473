apiVersion: v1
kind: Pod
metadata:
  name: kube-scheduler
  namespace: kube-system
  labels: {app: kube-scheduler}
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
  - name: kube-scheduler
    image: registry.k8s.io/kube-scheduler:v@KUBERNETES@
    command:
    - kube-scheduler
    - --kubeconfig=/etc/kubernetes/scheduler.conf
    - --authentication-kubeconfig=/etc/kubernetes/scheduler.conf
    - --authorization-kubeconfig=/etc/kubernetes/scheduler.conf
    - --bind-address=127.0.0.1
    - --leader-elect=true
    volumeMounts:
    - {name: kubernetes, mountPath: /etc/kubernetes, readOnly: true}
  volumes:
  - {name: kubernetes, hostPath: {path: /etc/kubernetes}}
