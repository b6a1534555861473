apiVersion: apps/v1
kind: Deployment
metadata: {name: @NAME@}
spec:
  replicas: 2
  selector: {matchLabels: {app: @NAME@}}
  template:
    metadata: {labels: {app: @NAME@}}
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: @NAME@}}}
      containers:
      - name: @NAME@
        image: localhost/drill:1
        command: [/usr/sbin/haproxy, -f, /opt/drill/web.cfg]
        env: [{name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}]
        readinessProbe: {httpGet: {port: 8080}, periodSeconds: 3, timeoutSeconds: 5}
---
apiVersion: v1
kind: Service
metadata: {name: @NAME@}
spec:
  selector: {app: @NAME@}
  ports: [{port: 80, targetPort: 8080}]
