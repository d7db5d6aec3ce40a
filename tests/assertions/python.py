# SPDX-License-Identifier: Apache-2.0
"""Every assertion in tests/settlement/harness.py fails when it should."""
import ast
import inspect
import math
import sys
import traceback
from collections.abc import Callable
from unittest.mock import Mock, patch

import harness
from harness import Chain, Network

failed_lines: set[int | None] = set()


def must_fail(function: Callable[..., object], *args: object, **named: object) -> None:
    try:
        function(*args, **named)
    except AssertionError as error:
        failed_lines.add(traceback.extract_tb(error.__traceback__)[-1].lineno)
    else:
        sys.exit(f"{function.__name__}{args} has passed")


def answering(code: int, answer: str) -> Mock:
    return Mock(attempt=Mock(return_value=(code, answer)))


def with_reserves(**changes: str) -> Mock:
    row = dict(symbol="LTC", missing="0", paused="no", issued="2", found="2")
    network = Mock()
    network.chain.asset.return_value = {"audited_ms": math.inf}
    network.balance.return_value = {"time_ms": math.inf}
    network.chain.run.return_value = [row | changes]
    return network


must_fail(harness.wait_until, "nothing", lambda: False, pause=0, patience=0.01)
must_fail(Chain.run, answering(1, "reason"))
must_fail(Chain.refused, answering(0, "reason"), "reason")
must_fail(Chain.refused, answering(1, "other"), "reason")
must_fail(Network.kill, Mock(running={"ended": Mock(poll=lambda: 1)}), "ended")
must_fail(Network.check_reserves, with_reserves(missing="1"), "LTC")
must_fail(Network.check_reserves, with_reserves(paused="yes"), "LTC")
must_fail(Network.check_reserves, with_reserves(found="1"), "LTC")
unpaused = Mock(running={})
row = {"name": "main", "custody_paused": False}
unpaused.chain.run.return_value = {"chains": [row]}
must_fail(Network.go_back, unpaused, "backups")
with patch("subprocess.run", return_value=Mock(stdout="")):
    must_fail(Chain.attempt, Mock())
with patch("http.client.HTTPConnection") as connection:
    connection().getresponse().read.return_value = '{"error": {}}'
    must_fail(Chain.call, Mock(), "node.status")

for node in ast.walk(ast.parse(inspect.getsource(harness))):
    if isinstance(node, ast.Assert) and node.lineno not in failed_lines:
        sys.exit(f"harness.py:{node.lineno}: add a case that fails here to {__file__}")
