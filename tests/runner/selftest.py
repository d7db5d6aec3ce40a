#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""The runner selects the right tests, times them, and reports their failures."""

import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

sys.dont_write_bytecode = True
import durations  # noqa: E402
import run  # noqa: E402
from affected import Reason, affected  # noqa: E402

TREE = {
    "core/modules/rates/rates.c": "",
    "core/modules/rates/rates.h": "",
    "core/modules/rates/tests/check_rates.c": "",
    "tests/unit/check_user.c": '#include "modules/rates/rates.h"',
    "tests/unit/check_other.c": "",
    "tests/compat/stored.sh": "",
    "tests/system/inner.sh": "# It names itself: ../system/inner.sh",
    "tests/system/outer.sh": '. "$VT_TEST_SRC_DIR/tests/system/inner.sh"',
    "tests/system/feed.sh": '. "$(dirname "$0")/outer.sh"; vtchain rates show',
}
TESTS = [
    "core/modules/rates/tests/check_rates",
    "tests/unit/check_user",
    "tests/compat/stored.sh",
    "tests/system/feed.sh",
    "tests/unit/check_other",
]


class RunnerTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.top = Path(folder.name)
        os.chdir(self.top)
        for name, text in TREE.items():
            Path(name).parent.mkdir(parents=True, exist_ok=True)
            Path(name).write_text(text)

    def reasons(self, file):
        found = affected(self.top, TESTS, [file])
        return [found[test].name if test in found else "" for test in TESTS]

    def test_a_module_affects_its_tests_and_its_users(self):
        self.assertEqual(
            self.reasons("core/modules/rates/rates.c"),
            ["SAME_COMPONENT", "USES_FILE", "BASELINE", "NAMES_COMPONENT", ""],
        )

    def test_a_library_affects_whatever_sources_it_indirectly(self):
        self.assertEqual(
            self.reasons("tests/system/inner.sh"), ["", "", "", "USES_FILE", ""]
        )

    def test_a_test_affects_itself_and_a_readme_nothing(self):
        self.assertEqual(
            self.reasons("tests/unit/check_other.c"), ["", "", "", "", "CHANGED"]
        )
        self.assertEqual(self.reasons("core/modules/rates/README.md"), [""] * 5)

    def test_the_budget_never_drops_the_tests_of_the_component(self):
        reasons = {
            "far": Reason.NAMES_COMPONENT,
            "near": Reason.USES_FILE,
            "own": Reason.SAME_COMPONENT,
        }
        with mock.patch.multiple(run, CORES=1, FOREGROUND_JOBS=2):
            self.assertEqual(run.choose(reasons, 0), ["own"])
            self.assertEqual(run.choose(reasons, 25), ["own", "near"])
            self.assertEqual(run.choose(reasons, 30), ["own", "near", "far"])

    def test_the_driver_keeps_the_result_and_adds_the_time(self):
        for program, result in ("true", b"PASS: t\n"), ("false", b"FAIL: t\n"):
            said = subprocess.check_output(
                [
                    run.TOP / "tests/runner/timed-driver",
                    run.TOP / "packaging/autotools/aux/test-driver",
                    *"--test-name t --log-file t.log --trs-file t.trs --".split(),
                    program,
                ]
            )
            self.assertEqual(said, result)
            self.assertEqual(durations.measured("t") is not None, program == "true")

    def test_the_quick_suite_keeps_all_but_linters_campaigns_and_long_tests(self):
        kept = ["tests/unit/check_wire", "tests/system/not_recorded_yet.sh"]
        others = ["tests/scenario/sim_pbft.sh", "abi/contract/go/tests/lint.sh",
                  "plugins/service/web/tests/browser.sh"]
        self.assertEqual(run.quick_part(kept + others), kept)

    def test_check_all_goes_on_after_a_failure_and_fails(self):
        command = [run.TOP / "tests/runner/check-all", "env", "false", "true"]
        done = subprocess.run(command, capture_output=True, text=True)
        self.assertEqual(done.returncode, 1)
        self.assertEqual(done.stdout.splitlines()[-1], "1 passed, 1 failed")


unittest.main()
