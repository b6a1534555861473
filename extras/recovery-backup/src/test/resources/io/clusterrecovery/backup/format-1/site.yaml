# A backup of format 1, from a lab of kubeadm with encrypted Secrets. Every release must open it.
# key.txt and the keys inside the backup were made for that lab, and protect nothing.
platform: kubeadm
masters: {master-0: 10.0.47.10, master-1: 10.0.47.11, master-2: 10.0.47.12}
backup:
  store: .
  signers: [MCowBQYDK2VwAyEA5eb/yQJvQQHluw0geBM9euMbkixDBHrl8sv+ZhhE0EM=]
  clusterUid: 24bbb7a8-49f9-4a51-954a-4e80e8524c60
