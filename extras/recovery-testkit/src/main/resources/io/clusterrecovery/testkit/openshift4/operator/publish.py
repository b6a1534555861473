"""Puts into the API of a new cluster what its operators work by; founding.json is as in founding.py.

publish.py FILE | publish.py --complete   says that all first masters are there, so that operators begin
"""
import http.client
import json
import socket
import sys
import time

import assets
import certificates
import conditions
import kube
import leader
import operands
import operators
from kube import config_map, namespaced, secret

OBJECTS_SECONDS = 60
BUSY_SECONDS = 180
BUSY = (429, 500, 503, 504)
CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
# Kind, plural, short names, by group.
KINDS = {
    "operator.openshift.io": [
        ("Etcd", "etcds", []),
        ("KubeAPIServer", "kubeapiservers", []),
        ("KubeControllerManager", "kubecontrollermanagers", []),
        ("KubeScheduler", "kubeschedulers", []),
    ],
    "config.openshift.io": [
        ("ClusterOperator", "clusteroperators", ["co"]),
        ("ClusterVersion", "clusterversions", []),
        ("Infrastructure", "infrastructures", []),
    ],
}


class Patient(kube.Api):
    """Asks again for a while: on a busy machine, API servers that have just started answer too late."""

    def request(self, method, path, body=None, kind="application/json"):
        end = time.monotonic() + BUSY_SECONDS
        while True:
            try:
                return super().request(method, path, body, kind)
            except (OSError, http.client.HTTPException, kube.Refused) as error:
                if getattr(error, "status", 503) not in BUSY or time.monotonic() > end:
                    raise
                print("asks again:", error)
            time.sleep(1)


def definition(group, kind, plural, short):
    schema = {"type": "object", "x-kubernetes-preserve-unknown-fields": True}
    version = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": schema},
               "subresources": {"status": {}}}
    names = {"kind": kind, "listKind": kind + "List", "plural": plural, "singular": kind.lower(), "shortNames": short}
    return {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
            "metadata": {"name": f"{plural}.{group}"},
            "spec": {"group": group, "scope": "Cluster", "names": names, "versions": [version]}}


def custom(api, group, kind, plural, name, spec, status):
    """Makes an object of a kind that was defined a moment ago, and sets its status."""
    collection = f"/apis/{group}/v1/{plural}"
    body = {"apiVersion": f"{group}/v1", "kind": kind, "metadata": {"name": name}, "spec": spec}
    end = time.monotonic() + OBJECTS_SECONDS
    while True:
        try:
            api.request("POST", collection, body)
            break
        except kube.Refused as refused:
            if refused.status == 409:  # it was made, but too late for the answer
                break
            if refused.status != 404 or time.monotonic() > end:
                raise
            time.sleep(0.2)
    api.request("PATCH", f"{collection}/{name}/status", {"status": status}, "application/merge-patch+json")


def first_status(nodes):
    """What the operator of a static pod says once all masters run revision 1."""
    entries = [{"nodeName": name, "currentRevision": 1} for name in sorted(nodes)]
    return {"latestAvailableRevision": 1, "nodeStatuses": entries,
            "conditions": conditions.merged([], conditions.of_rollout(1, entries, []))}


def publish(api, founding, version):
    nodes = founding["nodes"]
    environment = operands.environment(nodes, [f"https://{address}:2379" for address in nodes.values()])
    for group, kinds in KINDS.items():
        for kind, plural, short in kinds:
            api.apply(CRDS, definition(group, kind, plural, short))
    for name in ["openshift-config", "openshift-machine-config-operator", "openshift-etcd-operator",
                 *("openshift-" + operand for operand in operands.ALL)]:
        api.apply("/api/v1/namespaces", {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}})
    admit_kubelets(api)
    for name in ("signer", "metricSigner"):
        known = "etcd-signer" if name == "signer" else "etcd-metric-signer"
        # Releases before 4.17 keep them in openshift-config.
        namespace = "openshift-etcd" if assets.has_one_bundle() else "openshift-config"
        api.apply(namespaced(namespace, "secrets"), secret(namespace, known, founding[name], "kubernetes.io/tls"))
    publish_etcd(api, founding, environment)
    for operand, plural in operands.ALL.items():
        namespace = "openshift-" + operand
        pod = operands.etcd_pod(environment) if operand == "etcd" else operands.pod(operand)
        data = {"pod.yaml": pod, "forceRedeploymentReason": ""}
        api.apply(namespaced(namespace, "configmaps"), config_map(namespace, f"{operand}-pod-1", data))
        kind = next(kind for kind, each, _ in KINDS["operator.openshift.io"] if each == plural)
        custom(api, "operator.openshift.io", kind, plural, "cluster",
               {"managementState": "Managed", "forceRedeploymentReason": "", "unsupportedConfigOverrides": None},
               first_status(nodes))
        custom(api, "config.openshift.io", "ClusterOperator", "clusteroperators", operand, {}, {
            "versions": [{"name": "operator", "version": version}],
            "conditions": conditions.merged([], conditions.of_operator([]))})
    custom(api, "config.openshift.io", "Infrastructure", "infrastructures", "cluster",
           {"platformSpec": {"type": "None"}},
           {"platform": "None", "platformStatus": {"type": "None"}, "infrastructureName": "lab",
            "controlPlaneTopology": "SingleReplica" if len(nodes) == 1 else "HighlyAvailable"})


def admit_kubelets(api):
    """Lets a kubelet without a certificate ask for one, as the service account it is in OpenShift."""
    namespace = "openshift-machine-config-operator"
    api.apply(namespaced(namespace, "serviceaccounts"), {
        "apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "node-bootstrapper", "namespace": namespace}})
    api.apply("/apis/rbac.authorization.k8s.io/v1/clusterrolebindings", {
        "apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRoleBinding",
        "metadata": {"name": "system-bootstrap-node-bootstrapper"},
        "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "system:node-bootstrapper"},
        "subjects": [{"kind": "ServiceAccount", "name": "node-bootstrapper", "namespace": namespace}]})


def publish_etcd(api, founding, environment):
    """What installers write on each master, as objects."""
    configmaps, secrets = (namespaced("openshift-etcd", plural) for plural in ("configmaps", "secrets"))
    for name, data in {"etcd-all-bundles": founding["authorities"], **operands.etcd_files(environment)}.items():
        api.apply(configmaps, config_map("openshift-etcd", name, data))
    for node in founding["nodes"]:
        for role in certificates.ROLES:
            own = {"tls." + end: founding["certificates"][f"etcd-{role}-{node}.{end}"] for end in ("crt", "key")}
            api.apply(secrets, secret("openshift-etcd", f"etcd-{role}-{node}", own, "kubernetes.io/tls"))
    api.apply(secrets, secret("openshift-etcd", "etcd-all-certs", founding["certificates"]))
    api.apply(secrets, secret("openshift-etcd", "etcd-client", founding["client"], "kubernetes.io/tls"))


def complete(api, version):
    operators.label_masters(api)
    # Otherwise chance decides whether a drill finds this lock in the hands of a master that it loses.
    leader.is_leader(api, socket.gethostname())
    custom(api, "config.openshift.io", "ClusterVersion", "clusterversions", "version", {"clusterID": "lab"},
           {"desired": {"version": version}, "history": [{"state": "Completed", "version": version}]})


if __name__ == "__main__":
    if sys.argv[1] == "--complete":
        complete(Patient(), operands.settings()["version"])
        sys.exit(0)
    with open(sys.argv[1], encoding="utf-8") as file:
        publish(Patient(), json.load(file), operands.settings()["version"])
