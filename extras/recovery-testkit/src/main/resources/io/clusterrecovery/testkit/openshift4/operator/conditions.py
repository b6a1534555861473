"""Conditions of operators, as OpenShift's library for them words them (github.com/openshift/library-go)."""
import time


def condition(kind, status, reason="AsExpected", message=""):
    return {"type": kind, "status": "True" if status else "False", "reason": reason, "message": message}


def merged(old, new):
    """Keeps the time of the last change of each."""
    before = {each["type"]: each for each in old or []}
    now = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
    result = []
    for each in new:
        known = before.get(each["type"])
        changed = known is None or known["status"] != each["status"]
        result.append({**each, "lastTransitionTime": now if changed else known["lastTransitionTime"]})
    return result


def of_rollout(latest, entries, absent):
    """What is said of a static pod.

    latest: its revision; entries: nodeStatuses; absent: nodes that are not ready.
    """
    counts = {}
    for entry in entries:
        counts[entry["currentRevision"]] = counts.get(entry["currentRevision"], 0) + 1
    texts = [f"{count} nodes are at revision {revision}" for revision, count in sorted(counts.items())]
    progressing = any(entry["currentRevision"] != latest for entry in entries)
    if progressing and latest not in counts:
        texts.append(f"0 nodes have achieved new revision {latest}")
    text = "; ".join(texts)
    active = sum(1 for entry in entries if entry["currentRevision"])
    missing = ", ".join(f'node "{name}" not ready' for name in absent)
    return [
        condition("StaticPodsAvailable", active > 0, "" if active else "ZeroNodesActive",
                  f"{active} nodes are active; {text}"),
        condition("NodeInstallerProgressing", progressing, "" if progressing else "AllNodesAtLatestRevision", text),
        condition("NodeInstallerDegraded", False),
        condition("NodeControllerDegraded", bool(absent), "MasterNodesReady",
                  f"The master nodes not ready: {missing}" if absent else "All master nodes are ready"),
    ]


def of_operator(own):
    """What a ClusterOperator says, from the conditions of its operator."""
    def those(suffix, status):
        return [each for each in own if each["type"].endswith(suffix) and each["status"] == status]

    def summary(kind, found, good):
        text = "\n".join(f"{each['type']}: {each['message']}" for each in found)
        reason = "_".join(f"{each['type'].removesuffix(kind)}" for each in found) or "AsExpected"
        return condition(kind, good == (not found), reason, text)

    return [summary("Available", those("Available", "False"), True),
            summary("Progressing", those("Progressing", "True"), False),
            summary("Degraded", those("Degraded", "True"), False),
            condition("Upgradeable", True)]
