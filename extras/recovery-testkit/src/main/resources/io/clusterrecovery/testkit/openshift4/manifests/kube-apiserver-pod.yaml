# Without quorum, a kubelet waits for a request to end before each step of etcd's pod, so requests have
# 4 seconds here, not 60 as usual. OpenShift names all members besides the host's own; here a
# changed member list is no reason to restart API servers.
apiVersion: v1
kind: Pod
metadata:
  name: kube-apiserver
  namespace: openshift-kube-apiserver
  labels: {app: openshift-kube-apiserver, apiserver: "true", revision: "REVISION"}
spec:
  hostNetwork: true
  priorityClassName: system-node-critical
  tolerations:
  - operator: Exists
  containers:
  - name: kube-apiserver
    image: ${KUBERNETES_IMAGES}/kube-apiserver:${KUBERNETES_TAG}
    command:
    - kube-apiserver
    - --advertise-address=${NODE_IP}
    - --secure-port=6443
    - --request-timeout=4s
    - --allow-privileged=true
    - --authorization-mode=Node,RBAC
    - --enable-admission-plugins=NodeRestriction
    - --token-auth-file=/etc/kubernetes/pki/node-bootstrapper.csv
    - --client-ca-file=/etc/kubernetes/pki/ca.crt
    - --tls-cert-file=/etc/kubernetes/pki/apiserver.crt
    - --tls-private-key-file=/etc/kubernetes/pki/apiserver.key
    - --etcd-servers=https://localhost:2379
    - --etcd-cafile=/etc/kubernetes/static-pod-resources/configmaps/etcd-serving-ca/ca-bundle.crt
    - --etcd-certfile=/etc/kubernetes/static-pod-resources/secrets/etcd-client/tls.crt
    - --etcd-keyfile=/etc/kubernetes/static-pod-resources/secrets/etcd-client/tls.key
    - --kubelet-certificate-authority=/etc/kubernetes/pki/ca.crt
    - --kubelet-client-certificate=/etc/kubernetes/pki/apiserver-kubelet-client.crt
    - --kubelet-client-key=/etc/kubernetes/pki/apiserver-kubelet-client.key
    - --kubelet-preferred-address-types=InternalIP,Hostname
    - --service-account-issuer=https://kubernetes.default.svc
    - --service-account-key-file=/etc/kubernetes/pki/sa.pub
    - --service-account-signing-key-file=/etc/kubernetes/pki/sa.key
    - --service-cluster-ip-range=10.96.0.0/16
    readinessProbe: {httpGet: {port: 6443, path: readyz, scheme: HTTPS}, periodSeconds: 2, timeoutSeconds: 10}
    volumeMounts:
    - {name: pki, mountPath: /etc/kubernetes/pki, readOnly: true}
    - {name: resource-dir, mountPath: /etc/kubernetes/static-pod-resources, readOnly: true}
  volumes:
  - {name: pki, hostPath: {path: /etc/kubernetes/pki}}
  - {name: resource-dir, hostPath: {path: /etc/kubernetes/static-pod-resources/kube-apiserver-pod-REVISION}}
