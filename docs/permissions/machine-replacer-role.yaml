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
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get]
# Optional, on bare metal: without this, it cannot refuse beforehand if hosts are missing.
- apiGroups: [metal3.io]
  resources: [baremetalhosts]
  verbs: [list]
# Optional: shows the heartbeats of a lost node, that it is off again, and Machines whose node is gone.
- apiGroups: [""]
  resources: [nodes]
  verbs: [get]
