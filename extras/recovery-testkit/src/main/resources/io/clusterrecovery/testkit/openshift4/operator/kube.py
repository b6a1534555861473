"""Plain requests to the API, as the administrator whose kubeconfig is on this host."""
import base64
import http.client
import json
import os
import re
import ssl
import tempfile

ADMIN = "/etc/kubernetes/admin.conf"
JOINING = "/etc/kubernetes/bootstrap-kubelet.conf"
SECONDS = 15


class Refused(Exception):
    """The API answered, but not with what was asked for."""

    def __init__(self, status, text):
        super().__init__(f"{status}: {text}")
        self.status = status


def text_of(path):
    with open(path, encoding="utf-8") as file:
        return file.read()


def context():
    config = text_of(ADMIN)

    def part(name):
        return base64.b64decode(re.search(name + r"-data: (\S+)", config)[1])

    result = ssl.create_default_context(cadata=part("certificate-authority").decode())
    with tempfile.NamedTemporaryFile() as pair:
        pair.write(part("client-certificate") + part("client-key"))
        pair.flush()
        result.load_cert_chain(pair.name)
    return result


class Api:
    """The API server of this host while it is ready, else the one behind the balancer."""

    def __init__(self):
        self.context = context()
        self.balancer = re.search(r"server: https://([^:]+):6443", text_of(JOINING))[1]
        self.connection = None

    def connect(self):
        for address in ("127.0.0.1", self.balancer):
            connection = http.client.HTTPSConnection(address, 6443, timeout=SECONDS, context=self.context)
            try:
                connection.request("GET", "/readyz")
                answer = connection.getresponse()
                answer.read()
                if answer.status == 200:
                    return connection
            except (OSError, http.client.HTTPException):
                pass
            connection.close()
        raise OSError("no API server is ready")

    def request(self, method, path, body=None, kind="application/json"):
        if self.connection is None:
            self.connection = self.connect()
        try:
            self.connection.request(method, path, None if body is None else json.dumps(body), {"Content-Type": kind})
            answer = self.connection.getresponse()
            text = answer.read().decode()
        except (OSError, http.client.HTTPException):
            self.connection.close()
            self.connection = None
            raise
        if answer.status >= 300:
            raise Refused(answer.status, text)
        return json.loads(text)

    def get(self, path):
        return self.request("GET", path)

    def find(self, path):
        """Gives the object, or None if there is none."""
        try:
            return self.get(path)
        except Refused as refused:
            if refused.status != 404:
                raise
            return None

    def put(self, path, body):
        return self.request("PUT", path, body)

    def apply(self, collection, body):
        """Makes the object, or makes the one that is there like it."""
        name = body["metadata"]["name"]
        query = "?fieldManager=openshift-operators&force=true"
        return self.request("PATCH", f"{collection}/{name}{query}", body, "application/apply-patch+yaml")


def config_map(namespace, name, data):
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name, "namespace": namespace}, "data": data}


def secret(namespace, name, data, kind="Opaque"):
    return {"apiVersion": "v1", "kind": "Secret", "type": kind, "metadata": {"name": name, "namespace": namespace},
            "data": {key: base64.b64encode(value.encode()).decode() for key, value in data.items()}}


def decoded(found):
    return {key: base64.b64decode(value).decode() for key, value in (found.get("data") or {}).items()}


def namespaced(namespace, plural):
    return f"/api/v1/namespaces/{namespace}/{plural}"
