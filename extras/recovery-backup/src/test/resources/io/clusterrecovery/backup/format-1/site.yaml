# A backup of format 1, from a lab of kubeadm with encrypted Secrets. Every release must open it.
# key.txt and the keys inside the backup were made for that lab, and protect nothing.
platform: kubeadm
masters: {master-0: 10.0.102.10, master-1: 10.0.102.11, master-2: 10.0.102.12}
backup:
  store: .
  signers: [MCowBQYDK2VwAyEAoqmEyOxis0aREAT2/cAZw/lUqChJjFVCxNJTtjo5Qr0=]
  clusterUid: 032af8da-2e85-4e15-9f7f-631d386a98d4
