"""Makes this host one of the first masters: revision 1 of all static pods, and a new cluster of etcd.

founding.json is what the lab decided: the masters with their addresses, authorities, certificates and the key
of etcd encryption.
"""
import json
import sys

import apiserver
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
