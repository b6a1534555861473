cluster-recovery-backup: 1
cluster: billing
time: 2026-12-31T03:46:31Z
revision: 2
stale: false
gaps: 0
length: 5627
sha256: fb93dcf9949115244901e45ffe1ef311d5788c53cc31d55c79dcecd0b9c98786
signer: MCowBQYDK2VwAyEAmV44UO5Dnx+3TyyiCx98ElIZofNyQUADglFwB3+DkH0=
signature: hbaOJxcT7NZ+vQvRzYY3VGej+JTIpwJcfHn3NqvcEo3yg0iZ4fSC3c2L4tVhrpft0ZieLVYvX/ZnXOc/rTZwDg==
members: 957d5ce5f63bed47=master-1 abbddea1b45a0bee=master-0 e1ba7c6868f0d41b=master-2
members-signature: iwzuNkiriP9Cu5h/f0mngRD2B/a9ymp5xN8DEMeOWI/uPd8UsbquIZjdX9QQf7mmTOPj10hD1fLXRg9qbECLCQ==
