# SPDX-License-Identifier: Apache-2.0
"""Keys in SoftHSM on the command line: links, payments, PINs and refusals."""
import fcntl
import os
import subprocess
from pathlib import Path

from outside import need
from softhsm import PIN, Token, TokenChain, run, write_secret


def pay(key: str, *options: str) -> None:
    chain.pay_bob("tx", "send", chain.account("bob"), 1, "--key", key, *options)


def refuse_payment(text: str, key: str, *options: str) -> None:
    chain.refused(text, "tx", "send", chain.account("bob"), 1, *options, key=key)


def fund(address: str) -> None:
    chain.run("tx", "send", address, 100, "--wait=executed", key="alice")


def payments() -> None:
    """A token gives the high s half of the time, which P-256 would refuse."""
    for scheme, count in (("ed25519", 1), ("p256", 12)):
        public_key = token.add_key(scheme, scheme)
        made = chain.run("key", "link", scheme, token.uri(scheme))
        assert (made["scheme"], made["public_key"]) == (scheme, public_key), made
        assert (made["protection"], made["signer"]) == ("signer", token.uri(scheme))
        assert PIN not in Path(made["file"]).read_text()
        fund(made["address"])
        for _ in range(count):
            pay(scheme)
    token.remove()
    refuse_payment("token is not present", "ed25519")
    token.insert()


def a_feeder() -> None:
    chain.run("rates", "feeders", chain.run("key", "show", "p256")["address"],
              key="alice")
    chain.run("rates", "feed", "BVC=2.5", key="p256")
    assert chain.run("rates", "list")["rates"][0]["price"] == "2.5"


def two_of_two() -> None:
    chain.run("key", "new", "paper", "--scheme=ed25519", "--no-password")
    members = ("ed25519", "paper")
    fund(chain.run("key", "multisig", "board", *members, "--threshold=2",
                   "--scheme=ed25519")["address"])
    chain.run("tx", "send", chain.account("bob"), 1, "--unsigned=pay.json", key="board")
    for member in members:
        chain.run("tx", "sign", "pay.json", f"--out={member}.sig", key=member)
    signed = chain.run("tx", "combine", "pay.json", "ed25519.sig", "paper.sig")
    chain.pay_bob("tx", "submit", signed["raw"])


def sources_of_the_pin() -> None:
    uri = token.bare_uri("ed25519")
    chain.refused("needs a PIN", "key", "link", "unattended", uri)
    os.environ["VTCHAIN_PKCS11_PIN"] = PIN
    chain.run("key", "link", "unattended", uri)
    pay("unattended")
    del os.environ["VTCHAIN_PKCS11_PIN"]
    chain.run("key", "link", "typed", uri, "--password-file", token.pin_file)
    pay("typed", f"--password-file={token.pin_file}")
    token.pin_file.chmod(0o604)
    refuse_payment("chmod o=", "ed25519")
    token.pin_file.chmod(0o600)


def a_password_is_not_tried_as_a_pin() -> None:
    """After a wrong attempt, the token would refuse the last step."""
    password = write_secret("old.password", "a password of the old key")
    option = f"--password-file={password}"
    account = chain.run("key", "new", "old", option)["address"]
    fund(account)
    answer = subprocess.run(
        ["vtchain", "tx", "send", account, "1", "--key=typed"], text=True,
        capture_output=True, start_new_session=True,
        env={**os.environ, "VTCHAIN_PASSWORD_FILE": str(password)})
    assert "no terminal to ask for the PIN" in answer.stderr, answer
    assert chain.attempt("account", "rotate", "--to=typed", option, "--wait=executed",
                         key="old")[0] == 5
    chain.run("account", "accept", "--account", account,
              f"--password-file={token.pin_file}", key="typed")


def a_wrong_pin() -> None:
    wrong = write_secret("wrong.pin", "pin-111111")
    refuse_payment("rejected the PIN", "typed", f"--password-file={wrong}")
    refuse_payment("avoid a lock-out", "typed", f"--password-file={wrong}")
    run("p11tool", "--login", f"--set-pin={PIN}", "--list-all", "pkcs11:token=bank")
    pay("ed25519")


def refusals() -> None:
    token.add_key("payouts", "secp256k1")
    token.add_key("p384", "p384")
    for text, uri in (
            ("--payout-signer", token.uri("payouts")),
            ("not an Ed25519, P-256 or secp256k1 key", token.uri("p384")),
            ("has no private key", token.uri("missing")),
            ("more than one", token.uri("").replace(";object=", "")),
            ("needs token= or serial=", "pkcs11:object=p256"),
            ("RFC 7512", "pkcs11:token=bank;colour=red"),
            ("full paths", "pkcs11:token=bank?pin-source=pin.txt"),
            ("cannot load", f"pkcs11:token=bank?module-path={Path.cwd()}/none.so"),
            ("pin-value", f"pkcs11:token=bank?pin-value={PIN}"),
            ("pin-value", f"pkcs11:token=bank;pin-value={PIN}")):
        code, answer = chain.attempt("key", "link", "refused", uri)
        assert code != 0 and text in str(answer) and PIN not in str(answer), answer
    chain.refused("cannot sign with schnorr", "key", "link", "refused",
                  token.uri("ed25519"), "--scheme=schnorr")
    for command in (("key", "export", "typed", "--out=secret"),
                    ("key", "password", "typed", "--no-password"),
                    ("file", "reader-key", "publish", "--key=typed")):
        chain.refused("never leaves its signer", *command)


def conformance() -> None:
    """A semicolon ends a row of --options, so each key has its own token."""
    plugin = os.environ["VT_TEST_PLUGIN_DIR"] + "/pkcs11.so"
    cases = {"absent_uri = pkcs11:token=absent": 1}
    for algorithm in ("ed25519", "p256", "secp256k1"):
        single = Token(algorithm)
        single.add_key("only", algorithm)
        cases[f"uri = pkcs11:token={algorithm}?pin-source={single.pin_file}"] = 2
    for option, passes in cases.items():
        report = chain.run("plugin", "check", "--conformance", plugin,
                           "--options", f"signer.{option}")
        assert sum((test["rule"], test["result"]) == ("R47", "pass")
                   for test in report["files"][0]["tests"]) == passes, report


def start_on_a_token_that_hangs() -> "subprocess.Popen[bytes]":
    """SoftHSM waits for a lock that this process holds until it ends."""
    Path("hung").mkdir()
    os.chdir("hung")
    hung = Token("hung")
    fcntl.lockf(os.open(hung.folder / "token.object", os.O_RDWR), fcntl.LOCK_EX)
    os.chdir("..")
    return subprocess.Popen(["vtchain", "key", "link", "hung/hung.key", hung.uri("x")],
                            stderr=subprocess.PIPE)


need("softhsm2-util", "p11tool", "openssl")
with start_on_a_token_that_hangs() as waiting, TokenChain() as chain:
    token = Token("bank")
    for step in (payments, a_feeder, two_of_two, sources_of_the_pin,
                 a_password_is_not_tried_as_a_pin, a_wrong_pin, refusals, conformance):
        step()
        print(f"ok: {step.__name__}", flush=True)
    assert b"does not answer in time" in waiting.communicate(timeout=150)[1]
    assert waiting.returncode == 1
