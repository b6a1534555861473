apiVersion: v1
kind: Pod
metadata:
  name: etcd
  namespace: kube-system
spec:
  containers:
  - command:
    - etcd
    - --data-dir=/var/lib/etcd
    - --initial-cluster=master-0=https://10.0.0.10:2380
    env:
    - {name: ETCD_NAME, value: master-0}
    image: registry.k8s.io/etcd:3.6.5-0
    name: etcd
    volumeMounts:
    - {mountPath: /var/lib/etcd, name: data}
  volumes:
  - hostPath: {path: /var/lib/etcd, type: DirectoryOrCreate}
    name: data
