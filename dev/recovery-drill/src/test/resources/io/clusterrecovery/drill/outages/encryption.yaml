apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
  - resources: [secrets]
    providers: [{aescbc: {keys: [{name: key1, secret: YSBrZXkgb25seSBmb3IgdGVzdHM6IGFlc2NiYy4uLi4=}]}}, {identity: {}}]
  - resources: [configmaps]
    providers: [{aesgcm: {keys: [{name: key1, secret: YSBrZXkgb25seSBmb3IgdGVzdHM6IGFlc2djbS4uLi4=}]}}, {identity: {}}]
  - resources: [widgets.example.com]
    providers: [{secretbox: {keys: [{name: key1, secret: YSBrZXkgb25seSBmb3IgdGVzdHM6IHNlY3JldGJveC4=}]}}, {identity: {}}]
