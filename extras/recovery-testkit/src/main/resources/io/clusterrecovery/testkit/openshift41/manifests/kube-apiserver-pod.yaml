# As bindata/v3.11.0/kube-apiserver/pod.yaml of github.com/openshift/cluster-kube-apiserver-operator, release-4.1:
# all settings are in a file of the revision. The image has the stand-in for hypershift; the server is the host's.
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
  - name: kube-apiserver-1
    image: quay.lab.test/openshift/hypershift:4.1
    resources: {requests: {cpu: 150m}}
    command: [hypershift, openshift-kube-apiserver]
    args:
    - --config=/etc/kubernetes/static-pod-resources/configmaps/config/config.yaml
    volumeMounts:
    - {name: program, mountPath: /opt/kube-apiserver, readOnly: true}
    - {name: pki, mountPath: /etc/kubernetes/pki, readOnly: true}
    - {name: resource-dir, mountPath: /etc/kubernetes/static-pod-resources, readOnly: true}
  volumes:
  - {name: program, hostPath: {path: /usr/local/bin/kube-apiserver}}
  - {name: pki, hostPath: {path: /etc/kubernetes/pki}}
  - {name: resource-dir, hostPath: {path: /etc/kubernetes/static-pod-resources/kube-apiserver-pod-1}}
