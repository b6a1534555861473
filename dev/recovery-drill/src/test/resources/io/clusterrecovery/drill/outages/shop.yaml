apiVersion: v1
kind: Namespace
metadata: {name: shop, labels: {team: "y"}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: widgets, kind: Widget}
  versions:
    - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: gadgets.example.com}
spec:
  group: example.com
  scope: Cluster
  names: {plural: gadgets, kind: Gadget}
  conversion:
    strategy: Webhook
    webhook: {conversionReviewVersions: [v1], clientConfig: {service: {namespace: shop, name: web}}}
  versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      selectableFields: [{jsonPath: .color}]
      additionalPrinterColumns: [{name: Color, type: string, jsonPath: .color}]
      schema: {openAPIV3Schema: {type: object, properties: {color: {type: string, default: "no"}}}}
---
apiVersion: example.com/v1
kind: Widget
metadata: {name: first, namespace: shop}
spec: {large: 9007199254740993, share: 0.25, tiny: 1.0e-12, "on": false, nested: [[1, 2], [], {}, {"a: b": "~"}]}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings, namespace: shop}
data: {"y": "n", "0o17": "0o17", "1e3": "1_000", empty: "", day: "2020-01-01", "Null": "NULL", text: " a\r\n---\n\t\"b\" \\n # \e[2J \u2028 \uFEFF é 😀\n"}
binaryData: {bytes: AP8Q}
---
apiVersion: v1
kind: Secret
metadata: {name: password, namespace: shop}
stringData: {password: known only to the shop}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: web, namespace: shop}
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: reader, namespace: shop}
rules: [{apiGroups: [""], resources: [pods], verbs: [get, list]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: reader, namespace: shop}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}
subjects: [{kind: ServiceAccount, name: web, namespace: shop}]
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: disk}
spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], persistentVolumeReclaimPolicy: Retain, hostPath: {path: /srv/disk}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data, namespace: shop}
spec: {storageClassName: "", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Service
metadata: {name: web, namespace: shop}
spec: {type: NodePort, selector: {app: web}, ports: [{name: a, port: 80, targetPort: http}, {name: b, port: 81, targetPort: 8081}]}
---
apiVersion: v1
kind: Service
metadata: {name: db, namespace: shop}
spec: {clusterIP: None, selector: {app: db}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: web, namespace: shop}
spec:
  rules: [{host: shop.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: shop}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      nodeSelector: {runs: nowhere}
      serviceAccountName: web
      volumes: [{name: tmp, emptyDir: {}}, {name: settings, configMap: {name: settings}}, {name: data, persistentVolumeClaim: {claimName: data}}]
      containers:
        - name: web
          image: web:1
          env: [{name: PASSWORD, valueFrom: {secretKeyRef: {name: password, key: password}}}]
          ports: [{name: http, containerPort: 8080}]
          readinessProbe: {httpGet: {port: http}}
          resources: {limits: {cpu: 500m, memory: 64Mi}}
          securityContext: {allowPrivilegeEscalation: false, runAsUser: 0}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: shop}
spec:
  replicas: 0
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec: {containers: [{name: db, image: "db:1"}]}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: import, namespace: shop}
spec:
  backoffLimit: 0
  template:
    spec: {nodeSelector: {runs: nowhere}, restartPolicy: Never, containers: [{name: import, image: "import:1"}]}
