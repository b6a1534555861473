"""The member list of etcd, as its operator sees and changes it."""
import json
import os
import subprocess

import kube

FOLDER = "/run/openshift-operators/etcd-client/"
PROGRAM = "/usr/local/lib/lab-etcd/etcdctl"


def keep_client(api):
    """Puts the operator's own certificate where etcdctl reads it."""
    os.makedirs(FOLDER, mode=0o700, exist_ok=True)
    pair = kube.decoded(api.get(kube.namespaced("openshift-etcd", "secrets") + "/etcd-client"))
    authorities = api.get(kube.namespaced("openshift-etcd", "configmaps") + "/etcd-all-bundles")["data"]
    for name, text in {**pair, "ca.crt": authorities["server"]}.items():
        with open(FOLDER + name, "w", encoding="utf-8") as file:
            file.write(text)


def etcdctl(endpoints, *arguments):
    """Gives what it says as JSON, or None if it fails."""
    answer = subprocess.run(
        [PROGRAM, "--cacert", FOLDER + "ca.crt", "--cert", FOLDER + "tls.crt", "--key", FOLDER + "tls.key",
         "--endpoints", ",".join(endpoints), "--dial-timeout=1s", "--command-timeout=3s", "-w", "json", *arguments],
        capture_output=True, text=True, env={}, check=False)
    try:
        return json.loads(answer.stdout)
    except ValueError:
        print("etcdctl", *arguments, answer.stderr.strip()[-300:])
        return None


def started(member):
    return bool(member.get("name"))


def votes(member):
    return not member.get("isLearner")


class Members:
    """The list as the first master gives it that has a quorum behind it."""

    def __init__(self, addresses):
        self.all = []
        self.endpoint = None
        for address in addresses:
            endpoint = f"https://{address}:2379"
            answer = etcdctl([endpoint], "member", "list")
            if answer:
                self.all = answer["members"]
                self.endpoint = endpoint
                break

    def known(self):
        return self.endpoint is not None

    def voters(self):
        return [each for each in self.all if votes(each) and started(each)]

    def endpoints(self):
        return [each["clientURLs"][0] for each in self.voters()]

    def unhealthy(self):
        """Gives the names of those that have a vote and do not answer."""
        health = etcdctl(self.endpoints(), "endpoint", "health") or []
        well = {each["endpoint"] for each in health if each["health"]}
        never_started = [each["peerURLs"][0] for each in self.all if votes(each) and not started(each)]
        return [each["name"] for each in self.voters() if each["clientURLs"][0] not in well] + never_started

    def quorum(self):
        return len([each for each in self.all if votes(each)]) // 2 + 1

    def tolerates_loss(self):
        """Whether there is still a quorum without one more member."""
        well = len([each for each in self.all if votes(each)]) - len(self.unhealthy())
        return well > self.quorum()

    def take_in(self, waiting):
        """Gives a vote to learners that can have it; else adds one of those that wait.

        waiting: addresses of masters whose etcd runs and is not ready.
        """
        learners = [each for each in self.all if not votes(each)]
        unhealthy = self.unhealthy() if learners or waiting else []
        if unhealthy:
            print("no member is added or promoted while these are unhealthy:", *unhealthy)
            return
        for learner in learners:
            # One that is behind is refused, and asked for again.
            if started(learner) and etcdctl([self.endpoint], "member", "promote", f"{learner['ID']:x}"):
                print("promoted", learner["name"])
        urls = {url for each in self.all for url in each["peerURLs"]}
        for address in waiting:
            url = f"https://{address}:2380"
            if not learners and url not in urls:
                print("adds", url)
                etcdctl([self.endpoint], "member", "add", f"joins-{address}", "--learner", f"--peer-urls={url}")
                return
