# What ControlPlane needs. Bind it to whoever runs it, by a ClusterRoleBinding.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: cluster-recovery-control-plane
rules:
- apiGroups: [""]
  resources: [nodes]
  verbs: [list, watch]
# Of nodes in kube-node-lease, and of the controller manager in kube-system.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get]
# Before Kubernetes 1.20, to see the controller manager, also in kube-system:
# - apiGroups: [""]
#   resources: [configmaps, endpoints]
#   resourceNames: [kube-controller-manager]
#   verbs: [get]
