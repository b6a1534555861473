# What QuorumGuard, OperatorGrowth, StableCluster and ByRelease need, and OvnRenewal besides its own
# role. Bind it to whoever runs them, by a ClusterRoleBinding.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: cluster-recovery-openshift4
rules:
- apiGroups: [operator.openshift.io]
  resources: [etcds]
  resourceNames: [cluster]
  verbs: [get, patch]
- apiGroups: [config.openshift.io]
  resources: [clusteroperators]
  verbs: [list]
- apiGroups: [config.openshift.io]
  resources: [clusterversions]
  resourceNames: [version]
  verbs: [get]
- apiGroups: [config.openshift.io]
  resources: [networks]
  resourceNames: [cluster]
  verbs: [get]
# Optional: without these, OperatorGrowth does not see that a master has no Machine, and OvnRenewal
# takes each node for a living one.
- apiGroups: [machine.openshift.io]
  resources: [machines]
  verbs: [list]
- apiGroups: [""]
  resources: [nodes]
  verbs: [get, list]
