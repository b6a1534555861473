# What KubeSignerPods needs. Bind it to whoever runs it, by a RoleBinding in openshift-config.
# OpenShift itself, besides, lets only those make a privileged pod who may use the
# SecurityContextConstraints 'privileged'.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: cluster-recovery-etcd-signer
rules:
- apiGroups: [""]
  resources: [pods]
  verbs: [create]
- apiGroups: [""]
  resources: [pods]
  resourceNames: [etcd-signer]
  verbs: [get, delete]
