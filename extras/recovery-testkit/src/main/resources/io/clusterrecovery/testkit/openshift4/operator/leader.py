"""Lets one of the masters do what operators do, by a lease."""
import datetime

import kube

NAMESPACE = "openshift-etcd-operator"
LEASES = f"/apis/coordination.k8s.io/v1/namespaces/{NAMESPACE}/leases"
NAME = "openshift-cluster-etcd-operator-lock"
SECONDS = 15


def age(time):
    """Gives the seconds since a time as the API writes it."""
    then = datetime.datetime.fromisoformat(time.replace("Z", "+00:00"))
    return (datetime.datetime.now(datetime.timezone.utc) - then).total_seconds()


def is_leader(api, me):
    found = api.find(f"{LEASES}/{NAME}")
    now = datetime.datetime.now(datetime.timezone.utc).strftime("%Y-%m-%dT%H:%M:%S.%fZ")
    spec = {"holderIdentity": me, "leaseDurationSeconds": SECONDS, "renewTime": now}
    try:
        if found is None:
            api.request("POST", LEASES, {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease",
                                         "metadata": {"name": NAME, "namespace": NAMESPACE}, "spec": spec})
        elif found["spec"]["holderIdentity"] == me or age(found["spec"]["renewTime"]) > SECONDS:
            # With the version that was read, so that only one succeeds.
            api.put(f"{LEASES}/{NAME}", {**found, "spec": spec})
        else:
            return False
    except kube.Refused as refused:
        if refused.status != 409:
            raise
        return False
    return True
