cluster-recovery-backup: 1
cluster: billing
time: 2026-12-31T03:46:31Z
revision: 2
stale: false
gaps: 0
length: 5627
sha256: fb93dcf9949115244901e45ffe1ef311d5788c53cc31d55c79dcecd0b9c98786
signer: MCowBQYDK2VwAyEA29VymIhylw1v+aUA/23Hr3QvWvl+iKFu71Le6CeXEg8=
signature: ctDqiXHtHfmLWug8NKhGp5up3/lc2Vm4TFD9h1RMkuLYhmS6B++WeD7ZsAIGfsQyGUvLRWVK6SkhhppJhdsjCg==
members: abbddea1b45a0bee=master-0 957d5ce5f63bed47=master-1
members-signature: IYJaUTFis44cBJb+1v1kE8nNU4b5VwMweA/F30jW1hZSr/tlhUV3YBOzwj0+1LKaksC6A6SZBnlnn6G2/XwbBw==
urls: abbddea1b45a0bee=https%3A%2F%2Fetcd-0.example.com%3A2380=https%3A%2F%2F10.0.0.10%3A2379,https%3A%2F%2F%5Bfd00%3A%3A10%5D%3A2379 957d5ce5f63bed47=https%3A%2F%2F10.0.0.11%3A2380=
urls-signature: Xcl0G600RO8YLN28BB2FdeDSktSNQmMKkd/8VFHLTkgiDhkJlufQSrKTH9P0nrubmqQ2i/l+q/WeBHXEMV5lBg==
