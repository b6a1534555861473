# As bindata/assets/kube-apiserver/pod.yaml of github.com/openshift/cluster-kube-apiserver-operator e9bc90906: the
# flags are in a file of the revision. The image has the shell; the program is the host's.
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
    image: ${IMAGE}
    command: [/bin/bash, -ec]
    args:
    - exec hyperkube kube-apiserver --openshift-config=/etc/kubernetes/static-pod-resources/configmaps/config/config.yaml --advertise-address=${NODE_IP}
    readinessProbe: {httpGet: {port: 6443, path: readyz, scheme: HTTPS}, periodSeconds: 2, timeoutSeconds: 10}
    volumeMounts:
    - {name: program, mountPath: /opt/kube-apiserver, readOnly: true}
    - {name: pki, mountPath: /etc/kubernetes/pki, readOnly: true}
    - {name: resource-dir, mountPath: /etc/kubernetes/static-pod-resources, readOnly: true}
    - {name: cert-dir, mountPath: /etc/kubernetes/static-pod-certs, readOnly: true}
  volumes:
  - {name: cert-dir, hostPath: {path: /etc/kubernetes/static-pod-resources/kube-apiserver-certs}}
  - {name: program, hostPath: {path: /usr/local/bin/kube-apiserver}}
  - {name: pki, hostPath: {path: /etc/kubernetes/pki}}
  - {name: resource-dir, hostPath: {path: /etc/kubernetes/static-pod-resources/kube-apiserver-pod-REVISION}}
