# SPDX-License-Identifier: Apache-2.0
"""Commands the adapter of an SDK, with the protocol that ../README.md describes."""
import json
import shlex
import subprocess
import threading


class Adapter:
    def __init__(self, command):
        self.process = subprocess.Popen(shlex.split(command), encoding="utf-8",
                                        stdin=subprocess.PIPE, stdout=subprocess.PIPE)

    def ask(self, op, **args):
        print(json.dumps({"op": op, **args}), file=self.process.stdin, flush=True)
        return json.loads(self.process.stdout.readline())

    def ask_all(self, op, requests):
        """Writes ahead, because thousands of round trips would take seconds."""
        def write():
            self.process.stdin.writelines(
                json.dumps({"op": op, **args}) + "\n" for args in requests)
            self.process.stdin.flush()

        writer = threading.Thread(target=write, daemon=True)
        writer.start()
        replies = [json.loads(self.process.stdout.readline()) for _ in requests]
        writer.join()
        return replies

    def ok(self, op, **args):
        reply = self.ask(op, **args)
        assert "result" in reply, f"{op} {args}: {reply}"
        return reply["result"]

    def fails(self, error, op, says="", **args):
        reply = self.ask(op, **args)
        assert reply.get("error") == error and says in reply["message"], (
            f"{op} {args}: expected {error} '{says}', got {reply}")
        return reply
