"""Brings a static pod to its latest revision, on one master after the other."""
import conditions
import kube
import operands


class Rollout:
    """The operator of one static pod, for one look at the cluster."""

    def __init__(self, api, operand):
        self.api = api
        self.operand = operand
        self.namespace = "openshift-" + operand
        self.path = f"/apis/operator.openshift.io/v1/{operands.ALL[operand]}/cluster"
        self.config = api.get(self.path)
        self.spec = self.config.get("spec") or {}
        self.status = self.config["status"]
        self.entries = {each["nodeName"]: each for each in self.status["nodeStatuses"]}

    def is_managed(self):
        return self.spec.get("managementState", "Managed") == "Managed"

    def latest(self):
        return self.status["latestAvailableRevision"]

    def is_new(self, node):
        """Whether the pod never ran on this master."""
        return not self.entries.get(node, {}).get("currentRevision")

    def last(self):
        """Gives what the latest revision was made of."""
        path = f"{kube.namespaced(self.namespace, 'configmaps')}/{self.operand}-pod-{self.latest()}"
        found = self.api.find(path)
        return found["data"] if found else {"pod.yaml": "", "forceRedeploymentReason": ""}

    def reason(self):
        return self.spec.get("forceRedeploymentReason") or ""

    def is_redeployment_asked(self):
        return self.last()["forceRedeploymentReason"] != self.reason()

    def revise(self, pod):
        """Makes another revision if the pod is another than before, or a redeployment is asked for."""
        wanted = {"pod.yaml": pod, "forceRedeploymentReason": self.reason()}
        if self.last() == wanted:
            return False
        self.status["latestAvailableRevision"] = self.latest() + 1
        name = f"{self.operand}-pod-{self.latest()}"
        self.api.apply(kube.namespaced(self.namespace, "configmaps"), kube.config_map(self.namespace, name, wanted))
        print("made", name)
        return True

    def advance(self, nodes, able, pods):
        """Notes who has arrived, and sends the next one.

        nodes: all masters; able: those that can be sent; pods: mirror pods by name.
        """
        self.entries = {name: self.entries.get(name, {"nodeName": name, "currentRevision": 0}) for name in sorted(nodes)}
        for name, entry in self.entries.items():
            pod = pods.get(f"{self.operand}-{name}")
            target = entry.get("targetRevision")
            if target and ready_revision(pod) == target:
                entry["currentRevision"] = entry.pop("targetRevision")
            elif not target and not entry["currentRevision"]:
                # A node that was deleted and came back runs what it ran.
                entry["currentRevision"] = ready_revision(pod)
        under_way = [self.entries[name] for name in able if self.entries[name].get("targetRevision")]
        behind = [self.entries[name] for name in able if self.entries[name]["currentRevision"] != self.latest()]
        if under_way:
            # Who serves arrives first at what he was sent to: each restart of a single member costs the API.
            chosen = [each for each in under_way if not each["currentRevision"]]
        else:
            # A master without the pod comes before those that serve.
            chosen = sorted(behind, key=lambda each: each["currentRevision"] != 0)[:1]
        for entry in chosen:
            entry["targetRevision"] = self.latest()

    def report(self, absent, more=()):
        """Writes status and ClusterOperator if they changed."""
        entries = list(self.entries.values())
        found = conditions.of_rollout(self.latest(), entries, absent) + list(more)
        self.status = {**self.status, "nodeStatuses": entries,
                       "conditions": conditions.merged(self.status.get("conditions"), found)}
        self.save(self.path, self.status)
        path = f"/apis/config.openshift.io/v1/clusteroperators/{self.operand}"
        status = self.api.get(path)["status"]
        self.save(path, {**status, "conditions": conditions.merged(status["conditions"], conditions.of_operator(found))})

    def save(self, path, status):
        now = self.api.get(path)
        if now["status"] != status:
            self.api.put(path + "/status", {**now, "status": status})


def ready_revision(pod):
    """Gives the revision of a pod that is ready, else 0."""
    conditions_now = pod["status"].get("conditions", []) if pod else []
    if any(each["type"] == "Ready" and each["status"] == "True" for each in conditions_now):
        return int(pod["metadata"]["labels"]["revision"])
    return 0
