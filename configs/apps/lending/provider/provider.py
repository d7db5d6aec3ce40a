# SPDX-License-Identifier: Apache-2.0
"""Pulls credit records from an existing system, stores each one encrypted, and attests
its bands, for the borrowers who have given this provider their consent.

The options --chain, --node and --keys go to vtchain, as do its environment variables.
"""
import argparse
import json
import os
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import Any

import sources
from people import Person, is_header, read_people

# A stored file's size is public, so each is padded to a multiple of this.
PADDING = 4096
RENT_DAYS = "365"
RENEWAL_DAYS = 90
RENEWAL_MS = RENEWAL_DAYS * 86_400_000


class Refused(Exception):
    """A command of vtchain has failed."""


class Erased(Refused):
    """The subject, or an interrupted run, has erased the file."""


class Provider:
    def __init__(self, records: str, key: str, options: list[str]) -> None:
        self.records = records
        self.key = key
        self.options = options

    def run(self, *words: str) -> Any:
        program = os.environ.get("VTCHAIN", "vtchain")
        try:
            done = subprocess.run([program, *words, *self.options, "--json"],
                                  capture_output=True, text=True)
            answer = json.loads(done.stdout)
        except (OSError, ValueError) as error:
            raise Refused(f"cannot run {program}: {error}") from None
        if done.returncode != 0:
            kind = Erased if answer["error"]["code"] == "erased" else Refused
            raise kind(answer["error"]["message"])
        return answer

    def sign(self, *words: str) -> Any:
        return self.run(*words, "--key", self.key)

    def ask(self, *words: str) -> Any:
        return self.sign("contract", "query", self.records, *words)["result"]

    def holds(self, file: str, person: Person, path: Path) -> bool:
        try:
            self.sign("file", "get", file, str(path))
        except Erased:
            return False
        return bool(json.loads(path.read_bytes())["record"] == person.record)

    def store(self, person: Person, since: int, old: str | None, path: Path) -> str:
        """A repetition writes the same bytes and so resumes. A new version never does,
        because an erased file cannot be stored again."""
        content = {"record": person.record, "consent": since, "replaces": old}
        data = json.dumps(content, ensure_ascii=False).encode()
        path.write_bytes(data + b" " * (-len(data) % PADDING))
        stored = self.sign("file", "put", str(path), "--subject", person.account,
                           "--days", RENT_DAYS)
        return str(stored["id"])

    def update(self, person: Person) -> str:
        """Brings one person's record on the chain up to date, and says what it did."""
        status = self.ask("status", self.key, person.account)
        old, consent = status["file"], status["consent"]
        if consent is None and old is None:
            return "no consent"
        if consent is None:
            self.sign("file", "erase", old)
            self.sign("contract", "call", self.records, "forget", person.account)
            return "erased"
        known = consent["attestation"]
        with tempfile.TemporaryDirectory() as folder:
            is_same = known and self.holds(old, person, Path(folder, "old"))
            is_fresh = known and time.time() * 1000 < known["expires"] - RENEWAL_MS
            if is_same and is_fresh and known["figures"] == person.bands:
                return "unchanged"
            # Storing an unchanged record anew would drop its grants.
            file = old if is_same else self.store(
                person, consent["since"], old, Path(folder, "new"))
        if is_same:
            self.sign("file", "rent", file, "--days", str(RENEWAL_DAYS))
        elif old not in (None, file):
            self.sign("file", "erase", old)
        self.sign("contract", "call", self.records, "attest", person.account, file,
                  json.dumps(person.bands))
        return "attested"


def pull(args: argparse.Namespace) -> list[Person]:
    decimal = {"point": ".", "comma": ",", None: None}[args.decimal]
    if args.source.startswith(("postgresql://", "postgres://")):
        data, decimal = sources.read_postgresql(args.source, args.query), decimal or "."
    elif args.source.startswith(("http://", "https://")):
        data = sources.read_http(args.source, os.environ.get("SOURCE_TOKEN"))
    else:
        data = sources.read_file(args.source)
    text = sources.decode(data, args.encoding)
    if text.lstrip().startswith(("[", "{")):
        return read_people(sources.parse_json(text), decimal or ".")
    return read_people(sources.parse_csv(text, is_header), decimal)


def run_once(args: argparse.Namespace, provider: Provider) -> int:
    try:
        people = pull(args)
    except sources.BadSource as error:
        print(f"The source is refused, and nothing was sent:\n{error}", file=sys.stderr)
        return 4
    if not people:
        print("The source has no people.", file=sys.stderr)
    code = 0
    for person in people:
        try:
            done = json.dumps(person.bands) if args.check else provider.update(person)
            print(person.account, done, flush=True)
        except Refused as error:
            print(f"{person.place}: {error}", file=sys.stderr)
            code = 1
    return code


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, allow_abbrev=False)
    add = parser.add_argument
    add("source", help="a CSV or JSON file, postgresql://... or https://...")
    add("--records", help="the address of the contract records")
    add("--key", help="the name of the provider's key")
    add("--check", action="store_true", help="only print each person's bands")
    add("--query", default="SELECT * FROM credit_records", help="for PostgreSQL")
    add("--encoding", help="if the source is neither UTF-8 nor UTF-16")
    add("--decimal", choices=["point", "comma"], help="how to read 1,250 and 1.250")
    add("--every", type=int, metavar="SECONDS", help="repeat until interrupted")
    args, options = parser.parse_known_args()
    if not args.check and not (args.records and args.key):
        parser.error("give --records and --key, or --check")
    if args.every is not None and args.every < 1:
        parser.error("--every is at least 1")
    provider = Provider(args.records, args.key, options)
    code = run_once(args, provider)
    while args.every:
        time.sleep(args.every)
        run_once(args, provider)
    return code


if __name__ == "__main__":
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        sys.exit(130)
