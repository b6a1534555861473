# What EtcdSecrets needs. Bind it to whoever runs it, by a RoleBinding in openshift-etcd.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: cluster-recovery-etcd-secrets
rules:
- apiGroups: [""]
  resources: [secrets]
  verbs: [get, delete]
