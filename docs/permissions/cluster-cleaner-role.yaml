# What ClusterCleaner needs. Bind it to whoever runs it, by a ClusterRoleBinding.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: cluster-recovery-cluster-cleaner
rules:
- apiGroups: [""]
  resources: [nodes]
  verbs: [get, delete]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get, list, delete]
# Locks of leaders as they were before leases; and who is behind the service kubernetes and webhooks.
- apiGroups: [""]
  resources: [configmaps]
  verbs: [list, update]
- apiGroups: [""]
  resources: [endpoints]
  verbs: [get, list, update]
- apiGroups: [admissionregistration.k8s.io]
  resources: [mutatingwebhookconfigurations, validatingwebhookconfigurations]
  verbs: [list, update]
# For how far an API server's memory is.
- apiGroups: [""]
  resources: [namespaces]
  verbs: [list]
# On OpenShift.
- apiGroups: [""]
  resources: [pods]
  resourceNames: [etcd-signer]
  verbs: [get, delete]
- apiGroups: [config.openshift.io]
  resources: [clusteroperators]
  verbs: [list]
