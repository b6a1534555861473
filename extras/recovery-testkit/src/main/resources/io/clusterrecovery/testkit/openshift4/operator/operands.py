"""The four static pods of a master, and what installers write for them."""
import json
import os

import assets

# By the name of the pod: the plural of the kind that the operator of the pod is configured by.
ALL = {
    "etcd": "etcds",
    "kube-apiserver": "kubeapiservers",
    "kube-controller-manager": "kubecontrollermanagers",
    "kube-scheduler": "kubeschedulers",
}


def settings():
    with open(os.path.join(os.path.dirname(os.path.abspath(__file__)), "settings.json"), encoding="utf-8") as file:
        return json.load(file)


def environment(nodes, endpoints):
    return assets.etcd_environment(nodes, sorted(endpoints))


def etcd_pod(of_cluster):
    """Gives the manifest for any master."""
    return assets.filled(assets.read("pod.yaml"), of_cluster)


def etcd_files(of_cluster):
    """Gives the files that go with any revision of etcd's pod, by the objects they are in."""
    return {"etcd-scripts": assets.scripts(of_cluster), "restore-etcd-pod": assets.restore_pods(of_cluster)}


def pod(operand):
    """Gives the manifest of another static pod than etcd's, for any master."""
    text = assets.filled(assets.read(f"{operand}-pod.yaml"), {})
    return text.replace("${KUBERNETES_TAG}", settings()["kubernetes"]).replace("${KUBERNETES_IMAGES}", "registry.k8s.io")
