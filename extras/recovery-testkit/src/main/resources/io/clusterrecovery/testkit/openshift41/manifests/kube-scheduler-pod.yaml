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
    - until curl -sfk -o /dev/null https://127.0.0.1:6443/healthz; do sleep 0.3; done
  containers:
  - name: kube-scheduler
    image: quay.lab.test/openshift/hyperkube:4.1
    resources: {requests: {cpu: 100m}}
    command:
    - kube-scheduler
    - --kubeconfig=/etc/kubernetes/scheduler.conf
    - --authentication-kubeconfig=/etc/kubernetes/scheduler.conf
    - --authorization-kubeconfig=/etc/kubernetes/scheduler.conf
    - --bind-address=127.0.0.1
    - --leader-elect=true
    volumeMounts:
    - {name: program, mountPath: /usr/local/bin/kube-scheduler, readOnly: true}
    - {name: kubernetes, mountPath: /etc/kubernetes, readOnly: true}
  volumes:
  - {name: program, hostPath: {path: /usr/local/bin/kube-scheduler}}
  - {name: kubernetes, hostPath: {path: /etc/kubernetes}}
