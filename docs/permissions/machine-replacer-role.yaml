# What MachineReplacer needs. Bind it to whoever runs it, by a ClusterRoleBinding.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: cluster-recovery-machine-replacer
rules:
- apiGroups: [machine.openshift.io]
  resources: [machines]
  verbs: [get, list, create, delete]
- apiGroups: [machine.openshift.io]
  resources: [controlplanemachinesets]
  verbs: [list]
# Of nodes in kube-node-lease: a lost node that renews its lease is not lost.
# With get on nodes besides, it also sees their heartbeats, and that such a node is off again.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get]
# Optional, on bare metal: without this, it cannot refuse beforehand if hosts are missing.
- apiGroups: [metal3.io]
  resources: [baremetalhosts]
  verbs: [list]
