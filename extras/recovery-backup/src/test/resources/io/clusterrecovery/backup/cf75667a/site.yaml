# 'recover backup take' of release cf75667a wrote this backup in a lab. Its signature file names etcd's members.
# ../format-1/key.txt opens it. The keys inside were made for that lab, and protect nothing.
platform: systemd
masters: {master-0: 10.0.116.10, master-1: 10.0.116.11, master-2: 10.0.116.12}
backup:
  store: .
  signers: [MCowBQYDK2VwAyEAmV44UO5Dnx+3TyyiCx98ElIZofNyQUADglFwB3+DkH0=]
  clusterUid: billing
