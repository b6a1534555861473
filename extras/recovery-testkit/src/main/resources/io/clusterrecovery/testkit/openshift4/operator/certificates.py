"""Issues etcd's certificates for a master, by the signers that are in the API."""
import os
import subprocess
import tempfile

import assets
import kube

ROLES = {"peer": "etcd-signer", "serving": "etcd-signer", "serving-metrics": "etcd-metric-signer"}
DAYS = "3"


def openssl(*arguments, text=""):
    return subprocess.run(["openssl", *arguments], input=text, capture_output=True, text=True, check=True).stdout


def signed(signer, role, node, address):
    """Gives a new key and its certificate."""
    with tempfile.TemporaryDirectory() as folder:
        files = {"ca.crt": signer["tls.crt"], "ca.key": signer["tls.key"],
                 "names": f"subjectAltName=IP:{address},IP:127.0.0.1,DNS:localhost,DNS:{node}\n"
                          "extendedKeyUsage=serverAuth,clientAuth\n"}
        for name, text in files.items():
            with open(os.path.join(folder, name), "w", encoding="utf-8") as file:
                file.write(text)
        subject = f"/O=system:etcd-{role}s/CN=system:etcd-{role}:{node}"
        key = openssl("genpkey", "-algorithm", "EC", "-pkeyopt", "ec_paramgen_curve:prime256v1")
        # openssl reads the key from its standard input, so that no file and no argument has it.
        request = openssl("req", "-new", "-key", "/dev/stdin", "-subj", subject, text=key)
        certificate = openssl(
            "x509", "-req", "-CA", folder + "/ca.crt", "-CAkey", folder + "/ca.key", "-days", DAYS,
            "-extfile", folder + "/names", text=request)
    return {"tls.crt": certificate, "tls.key": key}


def expired(role: str, node: str) -> dict[str, str]:
    """Gives a key and its certificate, whose three years have ended."""
    key = openssl("genpkey", "-algorithm", "EC", "-pkeyopt", "ec_paramgen_curve:prime256v1")
    request = openssl("req", "-new", "-key", "/dev/stdin", "-subj", f"/CN=system:etcd-{role}:{node}", text=key)
    with tempfile.TemporaryDirectory() as folder:
        # Only "openssl ca" takes dates of the past.
        files = {"request": request, "index": "",
                 "config": f"[ca]\ndefault_ca=own\n[own]\ndatabase={folder}/index\nnew_certs_dir={folder}\n"
                           "rand_serial=yes\ndefault_md=sha256\npolicy=any\n[any]\ncommonName=supplied\n"}
        for name, text in files.items():
            with open(os.path.join(folder, name), "w", encoding="utf-8") as file:
                file.write(text)
        certificate = openssl(
            "ca", "-batch", "-notext", "-selfsign", "-config", folder + "/config", "-keyfile", "/dev/stdin",
            "-in", folder + "/request", "-startdate", "20210301000000Z", "-enddate", "20240301000000Z", text=key)
    return {"crt": certificate, "key": key}


def issue(api, node, address):
    namespace = "openshift-etcd" if assets.has_one_bundle() else "openshift-config"
    secrets = kube.namespaced("openshift-etcd", "secrets")
    for role, signer in ROLES.items():
        authority = kube.decoded(api.get(f"{kube.namespaced(namespace, 'secrets')}/{signer}"))
        pair = signed(authority, role, node, address)
        api.apply(secrets, kube.secret("openshift-etcd", f"etcd-{role}-{node}", pair, "kubernetes.io/tls"))
    print("issued certificates for", node)


def collect(api, nodes):
    """Gives the certificates of these masters by the names of files, and keeps them in one secret."""
    secrets = kube.namespaced("openshift-etcd", "secrets")
    every = {}
    for node in nodes:
        for role in ROLES:
            pair = kube.decoded(api.get(f"{secrets}/etcd-{role}-{node}"))
            every.update({f"etcd-{role}-{node}.{end}": pair["tls." + end] for end in ("crt", "key")})
    api.apply(secrets, kube.secret("openshift-etcd", "etcd-all-certs", every))
    return every


def certified(api, nodes):
    """Gives those that have all their certificates."""
    found = {each["metadata"]["name"] for each in api.get(kube.namespaced("openshift-etcd", "secrets"))["items"]}
    return [node for node in nodes if all(f"etcd-{role}-{node}" in found for role in ROLES)]
