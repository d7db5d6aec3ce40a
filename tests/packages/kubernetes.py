# SPDX-License-Identifier: Apache-2.0
"""kubernetes.py ROOT IMAGE: the chart on a real API server, and its pods run
from ROOT, the files of IMAGE. check-kubernetes gives it namespaces and a folder."""
import json
import os
import secrets
import shutil
import subprocess
import sys
from decimal import Decimal
from pathlib import Path

from kubelet import (NAMESPACE, Json, Kubelet, get, http_status, kubectl, run,
                     selects, until)

PACKAGING = Path(__file__).resolve().parents[2] / "packaging"
CHART = PACKAGING / "helm/vtchain"
PODS = ["a-0", "b-0", "c-0", "d-0"]
AFTER_BURN = Decimal("0.99999")
DEPLOYMENT = """
[hosts]
a = a.ledger.svc
b = b.ledger.svc
c = c.ledger.svc
d = d.ledger.svc
[kubernetes]
namespace = ledger
[archive]
hosts = b
[pages]
proxy = on
origin = https://apps.example
wallet_origin = https://wallet.example
"""


def passed(what: str) -> None:
    print(f"PASS: {what}", flush=True)


def serve(command: str) -> None:
    with open(f"{command.split()[0]}.out", "w") as log:
        subprocess.Popen(command.split(), stdout=log, stderr=log)


def start_cluster() -> None:
    token = secrets.token_hex()
    Path("tokens").write_text(f"{token},admin,admin,system:masters\n")
    run("openssl", "genrsa", "-out", "accounts.key", "2048")
    serve("etcd --data-dir etcd --unsafe-no-fsync")
    serve("kube-apiserver --etcd-servers http://127.0.0.1:2379 --cert-dir certs "
          "--bind-address 127.0.0.1 --advertise-address 127.0.0.1 "
          "--endpoint-reconciler-type none --token-auth-file tokens "
          "--service-cluster-ip-range 198.51.100.0/24 --service-account-issuer test "
          "--service-account-key-file accounts.key "
          "--service-account-signing-key-file accounts.key")
    until("the API server is ready", lambda: http_status(
        "https://127.0.0.1:6443/readyz", "--cacert", "certs/apiserver.crt",
        "-H", f"Authorization: Bearer {token}") == 200)
    run("kubectl", "config", "set-cluster", "test", "--server",
        "https://127.0.0.1:6443", "--certificate-authority", "certs/apiserver.crt")
    run("kubectl", "config", "set-credentials", "admin", "--token", token)
    run("kubectl", "config", "set-context", "test", "--cluster=test", "--user=admin")
    run("kubectl", "config", "use-context", "test")
    serve("kube-controller-manager --kubeconfig kubeconfig --secure-port 0 "
          "--leader-elect=false --controllers statefulset,serviceaccount,disruption")
    kubectl("create", "namespace", NAMESPACE)
    kubectl("label", "namespace", NAMESPACE,
            "pod-security.kubernetes.io/enforce=restricted")
    until("the controllers run", lambda: get("serviceaccounts")["items"])
    assert "restricted" in kubectl("run", "plain", "--image=none", fails=True)
    passed("the cluster refuses a pod that is not restricted")


def helm(verb: str, *options: str) -> str:
    return run("helm", verb, "ledger", CHART, "-n", NAMESPACE,
               "-f", "net/kubernetes/values.yaml", *options)


def net_init(text: str, *options: str) -> Json:
    Path("ledger.ini").write_text(text)
    result = run("vtchain", "net", "init", "ledger.ini", "--out", "net",
                 "--no-password", "--json", *options,
                 may_be_pending="--wait" not in options)
    kubectl("apply", "--server-side", "-f", "net/kubernetes/secrets")
    return json.loads(result)


def ask(node: str, *words: str) -> Json:
    return json.loads(run(
        "vtchain", *words, "--json", "--node", f"https://{node}.ledger.svc:7201",
        "--token-file", "net/admin/api.token", "--tls-ca", "net/admin/ca/trust.crt"))


class Payer:
    def __init__(self) -> None:
        run("vtchain", "key", "new", "bob", "--no-password")
        self.bob = run("vtchain", "key", "address", "bob").strip()
        self.total = 0

    def pay(self, node: str) -> None:
        ask(node, "tx", "send", self.bob, "1", "--timeout", "60s",
            "--keys", "net/admin/keys", "--key", "governor")
        self.total += 1
        balance, = ask(node, "account", "show", self.bob)["balances"]
        assert Decimal(balance["amount"]) == self.total * AFTER_BURN, balance


def evict(pod: str, fails: bool = False) -> str:
    return kubectl(
        "create", "--raw", f"/api/v1/namespaces/{NAMESPACE}/pods/{pod}/eviction",
        "-f", "-", fails=fails, stdin=json.dumps(
            {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": pod}}))


def install(kubelet: Kubelet, payer: Payer) -> None:
    net_init(DEPLOYMENT)
    run("helm", "lint", "--strict", CHART, "-f", "net/kubernetes/values.yaml")
    assert "net init" in run("helm", "template", CHART, fails=True)
    helm("install")
    assert "kind: Secret" not in run("helm", "get", "manifest", "ledger",
                                     "-n", NAMESPACE)
    assert not get("ingress")["items"]
    assert not kubelet.start(PODS[0]).passes("readinessProbe")
    for pod in PODS[1:]:
        kubelet.start(pod)
    for pod in PODS:
        kubelet.await_ready(pod)
    payer.pay("a")
    assert net_init(DEPLOYMENT, "--wait", "5m")["complete"]
    passed("the chart installs, and its pods' commands pay")


def upgrade(kubelet: Kubelet, payer: Payer) -> None:
    before = get("pods")["items"]
    net_init(DEPLOYMENT + "[nodes]\napi.clients = 99\n")
    assert "one at a time" in helm("upgrade", "--set", "ingress.enabled=true",
                                   "--set", "podAnnotations.step=second")
    until("the controller has seen the upgrade", lambda: all(
        one["status"]["observedGeneration"] == 2 for one in get("sts")["items"]))
    assert get("pods")["items"] == before
    for pod, other in zip(PODS, PODS[1:] + PODS):
        until("the budget allows an eviction",
              lambda: get("pdb", "ledger-validators")["status"]["disruptionsAllowed"])
        evict(pod)
        assert "disruption budget" in evict(other, fails=True)
        kubelet.stop(pod)
        payer.pay(other[0])
        assert kubelet.start(pod).pod["metadata"]["annotations"]["step"] == "second"
        kubelet.await_ready(pod)
    payer.pay("a")
    assert len(get("pvc")["items"]) == 2 * len(PODS)
    assert net_init(DEPLOYMENT + "[nodes]\napi.clients = 99\n")["changes"] == []
    passed("it upgrades, one eviction at a time, and pays meanwhile")


def follow_ingress(kubelet: Kubelet) -> None:
    rules = get("ingress", "ledger-pages")["spec"]["rules"]
    assert [rule["host"] for rule in rules] == ["apps.example", "wallet.example"]
    for rule, path in zip(rules, ("/apps/", "/wallet/")):
        backend = rule["http"]["paths"][0]["backend"]["service"]
        service = get("service", backend["name"])["spec"]
        port, = (one for one in service["ports"]
                 if one["name"] == backend["port"]["name"])
        container, = (one for one in kubelet.containers.values()
                      if selects(service["selector"], one.pod))
        assert http_status(container.url(port["targetPort"], path),
                           "-H", f"Host: {rule['host']}") == 200, rule
    passed("the ingress leads to the pages")


def change_grants(kubelet: Kubelet) -> None:
    def status() -> int:
        return http_status("https://a.ledger.svc:7201/health", "--cacert",
                           "net/a/ca.crt", "-H", f"Authorization: Bearer {token}")

    token = Path("net/admin/api.token").read_text().strip()
    assert status() == 200
    kubectl("patch", "secret", "a.grants", "-p", '{"data": {"token-admin.ini": null}}')
    kubelet.volume(kubelet.containers["a-0"].pod, "grants")
    until("the token is refused", lambda: status() == 401)
    passed("a changed Secret reaches a running node")


def check_compose(image: str) -> None:
    shutil.copytree(PACKAGING / "container", "compose")
    run("vtchain", "net", "init", "compose/compose.ini", "--out", "compose/net",
        "--no-password", may_be_pending=True)
    services = json.loads(run("env", "VTCHAIN_USER=1:1", "docker-compose", "-f",
                              "compose/compose.yaml", "config", "--format", "json"))
    for name, service in services["services"].items():
        assert service["image"] == image
        ini = Path(service["volumes"][0]["source"], "node.ini")
        assert f"name = {name}\n" in ini.read_text()
        run("vtchain", "config", "check", ini)
    config = json.loads(Path("image.json").read_text())["OCIv1"]["config"]
    assert config["User"] == "10001:10001"
    assert (config["Entrypoint"] + config["Cmd"]
            == get("pod", "a-0")["spec"]["containers"][0]["command"])
    passed("Compose accepts its file, and the image starts a node by default")


def main() -> None:
    os.environ.update(HOME=os.getcwd(), KUBECONFIG=f"{os.getcwd()}/kubeconfig",
                      VT_PLUGIN_PATH=os.environ["VT_TEST_PLUGIN_DIR"], no_proxy="*",
                      NO_PROXY="*", XDG_DATA_HOME="", XDG_CONFIG_HOME="")
    kubelet = Kubelet(Path(sys.argv[1]), sys.argv[2])
    try:
        start_cluster()
        payer = Payer()
        install(kubelet, payer)
        upgrade(kubelet, payer)
        follow_ingress(kubelet)
        change_grants(kubelet)
        check_compose(kubelet.image)
    except BaseException:
        subprocess.run("tail -n 12 ./*-0.log; tail -n 3 ./*.out", shell=True)
        raise


main()
