platform: kubeadm
masters:
  master-0: 10.0.0.10
  master-1: {address: 10.0.0.11, ssh: m1, dns: etcd-1.example.com}
  master-2: 10.0.0.12
ssh: {user: core, port: 22}
aws: {zone: Z123, targetGroups: [internal]}
