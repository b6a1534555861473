platform: kubeadm
masters: {a: 192.0.2.10, b: 192.0.2.11}
