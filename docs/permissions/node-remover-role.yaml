# What NodeRemover and LostNodes need. Bind it to whoever runs them, by a ClusterRoleBinding.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: cluster-recovery-node-remover
rules:
- apiGroups: [""]
  resources: [nodes]
  verbs: [get, delete]
# Of nodes in kube-node-lease: a lost node that renews its lease is not lost.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get]
# In kube-system.
- apiGroups: [""]
  resources: [pods]
  verbs: [list, delete]
