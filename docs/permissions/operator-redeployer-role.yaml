# What OperatorRedeployer needs. Bind it to whoever runs it, by a ClusterRoleBinding.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: cluster-recovery-operator-redeployer
rules:
- apiGroups: [operator.openshift.io]
  resources: [etcds, kubeapiservers, kubecontrollermanagers, kubeschedulers]
  verbs: [get, list, watch, patch]
