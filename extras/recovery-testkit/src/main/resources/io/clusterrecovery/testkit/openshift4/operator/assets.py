"""Fills the manifests and scripts that operators carry, as they do: first for a cluster, then for a node.

The files keep the names and the placeholders of github.com/openshift/cluster-etcd-operator, bindata/etcd,
so that a release's own can lie in their place.
"""
import json
import os
import re

FOLDER = os.path.join(os.path.dirname(os.path.abspath(__file__)), "assets")
IMAGE = "quay.lab.test/openshift/etcd:4"
OPERATOR_IMAGE = "quay.lab.test/openshift/cluster-etcd-operator:4"
CERTS = "/etc/kubernetes/static-pod-certs/"
RESTORE_PODS = {"restore-pod.yaml": "pod.yaml", "quorum-restore-pod.yaml": "quorum-restore-pod.yaml"}


def read(name):
    with open(os.path.join(FOLDER, name), encoding="utf-8") as file:
        return file.read()


def names():
    return sorted(os.listdir(FOLDER))


def has_one_bundle():
    """From 4.17 on, one folder has the authorities for all uses."""
    return "etcd-all-bundles" in read("restore-pod.yaml")


def variable(node):
    return node.replace("-", "_").replace(".", "_")


def etcd_environment(nodes, endpoints):
    """Gives what etcd.env and the containers of etcd's pod have.

    nodes: addresses by the names of masters; endpoints: URLs of members.
    """
    authority = "etcd-all-bundles/server-ca-bundle.crt" if has_one_bundle() else "etcd-serving-ca/ca-bundle.crt"
    every = ",".join(endpoints)
    result = {
        "ALL_ETCD_ENDPOINTS": every,
        "ETCDCTL_API": "3",
        "ETCDCTL_CACERT": f"{CERTS}configmaps/{authority}",
        "ETCDCTL_CERT": f"{CERTS}secrets/etcd-all-certs/etcd-peer-NODE_NAME.crt",
        "ETCDCTL_ENDPOINTS": every,
        "ETCDCTL_KEY": f"{CERTS}secrets/etcd-all-certs/etcd-peer-NODE_NAME.key",
        "ETCD_CIPHER_SUITES": "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256,TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
        "ETCD_DATA_DIR": "/var/lib/etcd",
        "ETCD_ELECTION_TIMEOUT": "1000",
        "ETCD_ENABLE_PPROF": "true",
        "ETCD_HEARTBEAT_INTERVAL": "100",
        "ETCD_IMAGE": IMAGE,
        "ETCD_INITIAL_CLUSTER_STATE": "existing",
        "ETCD_QUOTA_BACKEND_BYTES": str(8 << 30),
        "ETCD_SOCKET_REUSE_ADDRESS": "true",
        "ETCD_TLS_MIN_VERSION": "TLS1.2",
    }
    for name, address in nodes.items():
        result[f"NODE_{variable(name)}_ETCD_NAME"] = name
        result[f"NODE_{variable(name)}_ETCD_URL_HOST"] = address
        result[f"NODE_{variable(name)}_IP"] = address
    return dict(sorted(result.items()))


def filled(text, environment):
    lines = "\n".join(f"      - name: {json.dumps(k)}\n        value: {json.dumps(v)}" for k, v in environment.items())
    values = {"IMAGE": IMAGE, "OPERATOR_IMAGE": OPERATOR_IMAGE, "VERBOSITY": "info", "LISTEN_ON_ALL_IPS": "0.0.0.0",
              "LOCALHOST_IP": "127.0.0.1", "COMPUTED_ENV_VARS": lines}
    return re.sub(r"\$\{(" + "|".join(values) + r")\}", lambda found: values[found[1]], text)


def restore_pods(environment):
    return {to: filled(read(name), environment) for name, to in RESTORE_PODS.items() if name in names()}


def scripts(environment):
    result = {name: read(name) for name in names() if name.endswith(".sh") or name == "etcd-common-tools"}
    result["etcd.env"] = "".join(f'export {k}="{v}"\n' for k, v in environment.items())
    return result


def for_node(text, node, address, revision):
    return (text.replace("REVISION", str(revision)).replace("NODE_NAME", node)
            .replace("NODE_ENVVAR_NAME", variable(node)).replace("${NODE_IP}", address))
