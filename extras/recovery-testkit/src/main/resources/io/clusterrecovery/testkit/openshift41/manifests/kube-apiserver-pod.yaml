# Without quorum, a kubelet waits for a request to end before each of etcd's containers, so requests
# have 10 seconds here, not 60 as usual.
apiVersion: v1
kind: Pod
metadata:
  name: kube-apiserver
  namespace: kube-system
  labels: {app: kube-apiserver}
spec:
  hostNetwork: true
  priorityClassName: system-node-critical
  containers:
  - name: kube-apiserver
    image: registry.k8s.io/kube-apiserver:v@KUBERNETES@
    command:
    - kube-apiserver
    - --advertise-address=@ADDRESS@
    - --secure-port=6443
    - --request-timeout=10s
    - --allow-privileged=true
    - --authorization-mode=Node,RBAC
    - --enable-admission-plugins=NodeRestriction
    - --enable-bootstrap-token-auth=true
    - --client-ca-file=/etc/kubernetes/pki/ca.crt
    - --tls-cert-file=/etc/kubernetes/pki/apiserver.crt
    - --tls-private-key-file=/etc/kubernetes/pki/apiserver.key
    - --etcd-servers=@ETCD_SERVERS@
    - --etcd-cafile=/etc/kubernetes/static-pod-resources/kube-apiserver-pod-1/configmaps/etcd-serving-ca/ca-bundle.crt
    - --etcd-certfile=/etc/kubernetes/static-pod-resources/kube-apiserver-pod-1/secrets/etcd-client/tls.crt
    - --etcd-keyfile=/etc/kubernetes/static-pod-resources/kube-apiserver-pod-1/secrets/etcd-client/tls.key
    - --kubelet-certificate-authority=/etc/kubernetes/pki/ca.crt
    - --kubelet-client-certificate=/etc/kubernetes/pki/apiserver-kubelet-client.crt
    - --kubelet-client-key=/etc/kubernetes/pki/apiserver-kubelet-client.key
    - --kubelet-preferred-address-types=InternalIP,Hostname
    - --service-account-issuer=https://kubernetes.default.svc.cluster.local
    - --service-account-key-file=/etc/kubernetes/pki/sa.pub
    - --service-account-signing-key-file=/etc/kubernetes/pki/sa.key
    - --service-cluster-ip-range=10.96.0.0/16
    volumeMounts:
    - {name: kubernetes, mountPath: /etc/kubernetes, readOnly: true}
  volumes:
  - {name: kubernetes, hostPath: {path: /etc/kubernetes}}
