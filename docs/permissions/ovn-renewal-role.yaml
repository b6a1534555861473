# What OvnRenewal needs besides openshift4-role.yaml. Bind it to whoever runs it, by a RoleBinding in
# openshift-ovn-kubernetes.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: cluster-recovery-ovn-renewal
rules:
- apiGroups: [""]
  resources: [pods]
  verbs: [list, delete]
