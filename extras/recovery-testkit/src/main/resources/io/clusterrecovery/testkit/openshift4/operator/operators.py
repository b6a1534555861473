"""What the operators of the static pods do at each look at the cluster; one master does it for all."""
import assets
import certificates
import conditions
import kube
import leader
import members
import operands
from rollout import Rollout

UNSAFE = "useUnsupportedUnsafeNonHANonProductionUnstableEtcd"
ROLES = ("node-role.kubernetes.io/master", "node-role.kubernetes.io/control-plane")
# A kubelet renews its lease every 10 s. The cluster takes 40 s to call a node not ready.
SILENT_SECONDS = 20
NOT_WORKERS = "/api/v1/nodes?labelSelector=!node-role.kubernetes.io/worker"
MACHINES = "/apis/machine.openshift.io/v1beta1/namespaces/openshift-machine-api/machines"
HOOK = {"name": "EtcdQuorumOperator", "owner": "clusteroperator/etcd"}


def address(node):
    return next(each["address"] for each in node["status"]["addresses"] if each["type"] == "InternalIP")


def label_masters(api):
    """All hosts of the lab are masters; kubelets may not say so themselves."""
    for node in api.get(NOT_WORKERS)["items"]:
        if not all(role in node["metadata"]["labels"] for role in ROLES):
            patch = {"metadata": {"labels": {role: "" for role in ROLES}}}
            api.request("PATCH", "/api/v1/nodes/" + node["metadata"]["name"], patch, "application/merge-patch+json")


class Cluster:
    """What all operators look at."""

    def __init__(self, api):
        self.api = api
        nodes = [each for each in api.get(NOT_WORKERS)["items"] if each["status"].get("addresses")]
        self.nodes = {each["metadata"]["name"]: address(each) for each in nodes}
        leases = api.get("/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases")["items"]
        heard = {each["metadata"]["name"] for each in leases if leader.age(each["spec"]["renewTime"]) < SILENT_SECONDS}
        self.ready = [each["metadata"]["name"] for each in nodes if is_ready(each) and each["metadata"]["name"] in heard]
        self.absent = [name for name in self.nodes if name not in self.ready]
        self.pods = {each["metadata"]["name"]: each for each in api.get("/api/v1/pods")["items"]
                     if each["metadata"]["namespace"].startswith("openshift-")}


def is_ready(node):
    return any(each["type"] == "Ready" and each["status"] == "True" for each in node["status"]["conditions"])


def waits(pod):
    """Whether its etcd runs and is not ready: it waits to be taken in."""
    return any(each["name"] == "etcd" and "running" in each["state"] and not each["ready"]
               for each in (pod or {}).get("status", {}).get("containerStatuses", []))


def is_guarded(cluster, known, etcd):
    """Whether the quorum guard keeps the operator from what might restart a member.

    As pkg/operator/ceohelpers of github.com/openshift/cluster-etcd-operator judges it.
    """
    overrides = etcd.spec.get("unsupportedConfigOverrides") or {}
    if str(overrides.get(UNSAFE, "")).lower() == "true" or known.tolerates_loss():
        return False
    infrastructure = cluster.api.get("/apis/config.openshift.io/v1/infrastructures/cluster")
    return infrastructure["status"]["controlPlaneTopology"] != "SingleReplica"


def issue_missing(cluster, known, guarded):
    """Gives a condition that says whether all masters that are ready have certificates of etcd."""
    missing = [name for name in cluster.ready if name not in certificates.certified(cluster.api, cluster.ready)]
    if missing and guarded:
        text = ("EtcdCertSignerController can't evaluate whether quorum is safe: "
                f"etcd cluster has quorum of {known.quorum()} which is not fault tolerant")
        return conditions.condition("EtcdCertSignerControllerDegraded", True, "Error", text)
    for name in missing:
        certificates.issue(cluster.api, name, cluster.nodes[name])
    return conditions.condition("EtcdCertSignerControllerDegraded", False)


def listed_in(etcd: Rollout, names: list[str]) -> list[str]:
    """Gives the masters that the latest revision knows. On any other, its pod cannot start."""
    last = etcd.last()["pod.yaml"]
    return [name for name in names if f"NODE_{assets.variable(name)}_IP" in last]


def revise_etcd(cluster, known, etcd, able):
    """Makes a revision for the members and masters there are now, with all that goes with it.

    Each revision restarts all members, so there is none for a master that is gone, and none while masters join
    by the last one.
    """
    last = etcd.last()["pod.yaml"]
    environment = operands.environment({name: cluster.nodes[name] for name in able}, known.endpoints())
    listed = listed_in(etcd, able)
    joining = [name for name in listed if name in cluster.ready and etcd.is_new(name)]
    same = listed == able and f'"{environment["ALL_ETCD_ENDPOINTS"]}"' in last
    if (joining or same) and not etcd.is_redeployment_asked():
        return
    if etcd.revise(operands.etcd_pod(environment)):
        certificates.collect(cluster.api, able)
        configmaps = kube.namespaced("openshift-etcd", "configmaps")
        for name, data in operands.etcd_files(environment).items():
            cluster.api.apply(configmaps, kube.config_map("openshift-etcd", name, data))


def of_members(known):
    unhealthy = known.unhealthy()
    text = f"{len(known.all) - len(unhealthy)} of {len(known.all)} members are available"
    if unhealthy:
        text += ", " + ", ".join(f"{name} is unhealthy" for name in unhealthy)
    return [conditions.condition("EtcdMembersAvailable", True, "EtcdQuorate", text),
            conditions.condition("EtcdMembersProgressing", any(not members.votes(each) for each in known.all)),
            conditions.condition("EtcdMembersDegraded", bool(unhealthy), "UnhealthyMembers" if unhealthy else "AsExpected", text)]


def admitted(api: kube.Api, known: members.Members, waiting: list[str]) -> list[str]:
    """Gives the addresses that may join, and keeps the hook on each Machine that has a member or may get one.

    While a master's Machine is Running, a node without a Machine is ignored without a word. As getEtcdPeerURLToAdd in
    pkg/operator/clustermembercontroller, and pkg/operator/machinedeletionhooks, of cluster-etcd-operator at 3af8b9d6c.
    """
    machines = api.get(MACHINES)["items"]
    urls = {url for each in known.all for url in each["peerURLs"]}
    hooked = []
    for machine in machines:
        own = [each["address"] for each in machine.get("status", {}).get("addresses", [])]
        deleted = "deletionTimestamp" in machine["metadata"]
        hooks = [HOOK] if not deleted or any(f"https://{each}:2380" in urls for each in own) else []
        if hooks != machine["spec"].get("lifecycleHooks", {}).get("preDrain", []):
            api.request("PATCH", f"{MACHINES}/{machine['metadata']['name']}",
                        {"spec": {"lifecycleHooks": {"preDrain": hooks}}}, "application/merge-patch+json")
        elif not deleted:
            hooked += own
    running = any(each.get("status", {}).get("phase") == "Running" for each in machines)
    return [each for each in waiting if each in hooked or not running]


def look_after_etcd(cluster):
    """Gives the masters that have etcd."""
    etcd = Rollout(cluster.api, "etcd")
    if etcd.is_managed():
        members.keep_client(cluster.api)
        known = members.Members([cluster.nodes[name] for name in cluster.ready])
        if known.known():
            guarded = is_guarded(cluster, known, etcd)
            signing = issue_missing(cluster, known, guarded)
            able = certificates.certified(cluster.api, cluster.nodes)
            if not guarded:
                revise_etcd(cluster, known, etcd, able)
            etcd.advance(cluster.nodes, [name for name in listed_in(etcd, able) if name in cluster.ready], cluster.pods)
            etcd.report(cluster.absent, [signing, *of_members(known)])
            waiting = [cluster.nodes[name] for name in cluster.ready if waits(cluster.pods.get("etcd-" + name))]
            known.take_in(admitted(cluster.api, known, waiting))
    return [name for name, entry in etcd.entries.items() if entry["currentRevision"] and name in cluster.ready]


def look_after_all(api):
    label_masters(api)
    cluster = Cluster(api)
    with_etcd = look_after_etcd(cluster)
    for operand in operands.ALL:
        if operand != "etcd":
            rollout = Rollout(api, operand)
            if rollout.is_managed():
                rollout.revise(operands.pod(operand))
                rollout.advance(cluster.nodes, with_etcd, cluster.pods)
                rollout.report(cluster.absent)
