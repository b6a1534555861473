"""Installs on this master what the operators have for it, as installer pods do."""
import os

import apiserver
import installer
import kube
import operands

INSTALLED = "/var/lib/openshift-operators/"


def shared(api):
    """Gives what installers write besides manifests, from the objects it is in."""
    configmaps, secrets = (kube.namespaced("openshift-etcd", plural) for plural in ("configmaps", "secrets"))
    return {
        "authorities": api.get(configmaps + "/etcd-all-bundles")["data"],
        "certificates": kube.decoded(api.get(secrets + "/etcd-all-certs")),
        "client": kube.decoded(api.get(secrets + "/etcd-client")),
        "encryption": apiserver.published_encryption_config(api),
        "etcd-scripts": api.get(configmaps + "/etcd-scripts")["data"],
        "restore-etcd-pod": api.get(configmaps + "/restore-etcd-pod")["data"],
    }


def installed(operand):
    """Gives which object was installed last; numbers of revisions can come back after a restore."""
    try:
        return kube.text_of(INSTALLED + operand)
    except FileNotFoundError:
        return ""


def install_own(api, name, address):
    for operand, plural in operands.ALL.items():
        status = api.get(f"/apis/operator.openshift.io/v1/{plural}/cluster")["status"]
        target = next((each.get("targetRevision") for each in status["nodeStatuses"] if each["nodeName"] == name), None)
        if not target:
            continue
        revision = api.get(f"{kube.namespaced('openshift-' + operand, 'configmaps')}/{operand}-pod-{target}")
        if revision["metadata"]["uid"] != installed(operand):
            print("installs", operand, target)
            installer.install(operand, revision["data"]["pod.yaml"], name, address, target, shared(api))
            os.makedirs(INSTALLED, exist_ok=True)
            installer.write(INSTALLED + operand, revision["metadata"]["uid"])
