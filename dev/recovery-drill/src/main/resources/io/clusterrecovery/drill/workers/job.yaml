apiVersion: batch/v1
kind: CronJob
metadata: {name: billing}
spec:
  schedule: '@SCHEDULE@'
  timeZone: UTC
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          nodeName: worker-0
          containers:
          - name: job
            image: localhost/drill:1
            args: [-c, 'echo "$POD" >> /notes/log']
            env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
            volumeMounts: [{name: notes, mountPath: /notes}]
          volumes: [{name: notes, hostPath: {path: /run/jobs, type: DirectoryOrCreate}}]
