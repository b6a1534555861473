# What Machines and KubeClusterProxy need. Bind it to whoever runs them, by a ClusterRoleBinding.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: cluster-recovery-openshift
rules:
- apiGroups: [config.openshift.io]
  resources: [proxies]
  resourceNames: [cluster]
  verbs: [get]
- apiGroups: [machine.openshift.io]
  resources: [machines]
  verbs: [list, watch]
