"""Makes this host one of the first masters: revision 1 of all static pods, and a new cluster of etcd.

founding.json is what the lab decided: the masters with their addresses, authorities, certificates and the key
of etcd encryption.
"""
import json
import sys

import apiserver
import certificates
import installer
import operands

with open(sys.argv[1], encoding="utf-8") as file:
    founding = json.load(file)
node, nodes = founding["node"], founding["nodes"]
environment = operands.environment(nodes, [f"https://{address}:2379" for address in nodes.values()])
shared = {**founding, **operands.etcd_files(environment), "encryption": apiserver.encryption_config(founding["encryptionKey"])}
installer.write("/var/lib/etcd/founding", ",".join(f"{name}=https://{at}:2380" for name, at in nodes.items()) + "\n")
for operand in operands.ALL:
    pod = operands.etcd_pod(environment) if operand == "etcd" else operands.pod(operand)
    installer.install(operand, pod, node, nodes[node], 1, shared)
# A master that once ran 4.7 still has these folders: the update deleted only their Secrets
# (github.com/openshift/cluster-etcd-operator, pkg/operator/starter.go at 51cb8c414 and 90a030dee).
for role in certificates.ROLES:
    for end, text in certificates.expired(role, node).items():
        installer.write(f"{installer.CERTS}secrets/etcd-all-{role}/etcd-{role}-{node}.{end}", text)
