# SPDX-License-Identifier: Apache-2.0
"""An OpenID Connect provider and its user: oidc.py API PORT"""
import base64
import http.client
import http.server
import json
import ssl
import sys
import threading
import time
from pathlib import Path

from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec, padding, rsa, utils

API, PORT = sys.argv[1], int(sys.argv[2])
ISSUER = f"https://127.0.0.1:{PORT}/realm/"
KEYS = {"rsa": rsa.generate_private_key(65537, 2048),
        "short": rsa.generate_private_key(65537, 1024),
        "ec": ec.generate_private_key(ec.SECP256R1()),
        "wide": ec.generate_private_key(ec.SECP384R1())}


def encode(data):
    data = data if isinstance(data, bytes) else json.dumps(data).encode()
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def public(name, key):
    numbers = key.public_key().public_numbers()
    if isinstance(key, rsa.RSAPrivateKey):
        return {"kid": name, "kty": "RSA", "e": "AQAB",
                "n": encode(numbers.n.to_bytes(key.key_size // 8, "big"))}
    return {"kid": name, "kty": "EC", "crv": f"P-{key.key_size}",
            "x": encode(numbers.x.to_bytes(key.key_size // 8, "big")),
            "y": encode(numbers.y.to_bytes(key.key_size // 8, "big"))}


class Provider(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        body = json.dumps({
            "/realm/.well-known/openid-configuration":
                {"issuer": ISSUER, "jwks_uri": ISSUER + "keys"},
            "/realm/keys": {"keys": [public(*item) for item in KEYS.items()]},
        }[self.path]).encode()
        self.send_response(200 if self.headers["User-Agent"] else 403)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


def start_provider():
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain("provider/api.crt", "provider/tls.key")
    server = http.server.ThreadingHTTPServer(("127.0.0.1", PORT), Provider)
    server.socket = context.wrap_socket(server.socket, server_side=True)
    threading.Thread(target=server.serve_forever, daemon=True).start()


def sign(key, algorithm, text):
    if isinstance(key, ec.EllipticCurvePrivateKey):
        pair = utils.decode_dss_signature(key.sign(text, ec.ECDSA(hashes.SHA256())))
        return b"".join(number.to_bytes(key.key_size // 8, "big") for number in pair)
    pss = padding.PSS(padding.MGF1(hashes.SHA256()), 32)
    return key.sign(text, pss if algorithm == "PS256" else padding.PKCS1v15(),
                    hashes.SHA256())


def token(kid="rsa", alg="RS256", key=None, roles=("readers",), **changes):
    claims = {"iss": ISSUER, "aud": "pages", "sub": "ann",
              "exp": int(time.time()) + 600,
              "realm_access": {"roles": roles}} | changes
    text = encode({"alg": alg, "kid": kid}) + "." + encode(claims)
    return text + "." + encode(sign(key or KEYS[kid], alg, text.encode()))


def ask(bearer, method="access.get", params=("main",)):
    """Returns the rights on main, or the status and the text of a refusal."""
    call = {"jsonrpc": "2.0", "id": 1, "method": method, "params": params}
    connection = http.client.HTTPConnection(API, timeout=90)
    connection.request("POST", "/rpc", json.dumps(call),
                       {"VTChain-Exposed": "1", "Authorization": f"Bearer {bearer}"})
    with connection.getresponse() as response:
        text = response.read().decode()
    if response.status == 200:
        return json.loads(text)["result"].get("rights")
    return f"{response.status} {text}"


def until(is_reached):
    deadline = time.monotonic() + 90
    while not is_reached():
        assert time.monotonic() < deadline
        time.sleep(0.2)


def main():
    assert ask(token()).startswith("503")
    until(lambda: "cannot be fetched" in Path("net/node1/node.log").read_text())
    start_provider()
    until(lambda: ask(token()) == ["read"])
    for good in (token(alg="PS256"), token("ec", "ES256"),
                 token(aud=["other", "pages"]), token(roles="readers"),
                 token(azp="pages"), token(azp="batch"), token(client_id="reports"),
                 token(exp=time.time() + 600.5, nbf=time.time() - 0.5),
                 token(roles="审计部"), token(roles="../Internal Audit"),
                 token(roles=["bank:audit"]), token(roles=["/bank/audit"] * 16),
                 token(roles=["/readers", "../x", "a" * 99, 7])):
        assert ask(good) == ["read"], ask(good)
    assert ask(token(roles=["readers", "tellers"])) == ["read", "submit"]
    assert ask(token(roles=["leavers"])) == ask(token(realm_access=None)) == []
    assert ask(token(roles=["bank%3Aaudit", "bank", "audit"])) == []
    assert ask(Path("shop.token").read_text().strip()) == ["subscribe"]

    head, _, signature = token().split(".")
    forged = f"{head}.{token(roles=['tellers']).split('.')[1]}.{signature}"
    for bad, words in ((forged, "none of the provider's keys"),
                       (token("short"), "none of the provider's keys"),
                       (token("wide", "ES256"), "none of the provider's keys"),
                       (token(alg="RS384"), "must be signed with"),
                       (f"{encode({'kid': 'rsa'})}.e30.AA", "must be signed with"),
                       (f"{encode({'alg': 'RS256', 'crit': ['b64']})}.e30.AA",
                        "critical"),
                       (head + ".e30", "malformed"), (head + ".e30.*", "malformed"),
                       (token(alg="none").rpartition(".")[0] + ".",
                        "must be signed with"),
                       (token(alg="HS256"), "must be signed with"),
                       (token(iss="https://other.example"), "not from"),
                       (token(aud="shop"), "not for"), (token(sub=""), "no subject"),
                       (token(exp=int(time.time()) - 1), "expired"),
                       (token(azp="wiki"), "oidc_clients"),
                       (token(cid="wiki"), "oidc_clients"),
                       (token(appid="wiki"), "oidc_clients"),
                       (token(azp="batc"), "oidc_clients"),
                       (token(client_id="wiki"), "oidc_clients"),
                       (token(realm_access=None,
                              _claim_names={"realm_access.roles": "src1"}),
                        "left the user's groups out"),
                       (token(exp=None), "expired"),
                       (token(nbf=int(time.time()) + 3600), "not valid yet"),
                       (token(nbf=time.time() + 3600.5), "not valid yet"),
                       ("A===.e30.AA", "malformed"), (head + ".A===.AA", "malformed"),
                       (head + ".e30.A===", "malformed"),
                       ("a.b.c", "malformed")):
        assert ask(bad).startswith("401") and words in ask(bad), (words, ask(bad))

    first, second = (token(sub="eva", iat=int(time.time()) - age) for age in (9, 0))
    assert ask(first, "access.sign_out", ()) is None
    assert "signed out" in ask(first) and ask(second) == ask(token()) == ["read"]

    old, brief = token(), token(exp=int(time.time()) + 2)
    assert ask(old) == ["read"]
    until(lambda: "expired" in ask(brief))
    KEYS["next"] = KEYS.pop("ec")
    del KEYS["rsa"]
    until(lambda: ask(token("next", "ES256")) == ["read"])
    assert ask(old) != ["read"]


if __name__ == "__main__":
    main()
