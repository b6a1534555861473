"""Stands in for the operators of a master's static pods, and for what installs them; runs on each master."""
import http.client
import socket
import time

import kube
import leader
import node
import operands
import operators

SECONDS = 1.5


def is_complete(api):
    """The version is the last that a new cluster gets."""
    found = api.find("/apis/config.openshift.io/v1/clusterversions/version")
    return bool(found and found.get("status"))


def look(api, me):
    if not is_complete(api):
        return
    if operands.settings()["operators"]:
        if leader.is_leader(api, me):
            operators.look_after_all(api)
        own = api.find("/api/v1/nodes/" + me)
        if own and own["status"].get("addresses"):
            node.install_own(api, me, operators.address(own))
    elif leader.is_leader(api, me):
        operators.label_masters(api)


def main():
    api, me = kube.Api(), socket.gethostname()
    while True:
        try:
            look(api, me)
        except (OSError, http.client.HTTPException, kube.Refused) as error:
            print("tries again:", error)
        time.sleep(SECONDS)


if __name__ == "__main__":
    main()
