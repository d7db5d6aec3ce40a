# SPDX-License-Identifier: Apache-2.0
"""programs.py VTCHAIN FOLDER: runs each FOLDER/NAME.py inside one contract, and
compares what it prints with NAME.out, or else with this Python's output.

It exits with 1 if a program prints something else without an error.
"""
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

CONTRACT = '''
import contextlib
import importlib.util
import io
import itertools
import sys
import types

from expected import EXPECTED
from vtchain import Contract, view


class Programs(Contract):
    @view
    def run(self, name: str) -> str:
        module = sys.modules["__main__"] = types.ModuleType("__main__")
        module.__spec__ = importlib.util.find_spec(f"programs.{name}")
        with contextlib.redirect_stdout(io.StringIO()) as output:
            with contextlib.suppress(SystemExit):
                module.__spec__.loader.exec_module(module)
        lines = output.getvalue().split("\\n")
        for got, wanted in itertools.zip_longest(lines, EXPECTED[name].split("\\n")):
            if got != wanted:
                return f"{got!r} instead of {wanted!r}"
        return "same"
'''


def expected_output(program: Path) -> str:
    recorded = program.with_suffix(".out")
    if recorded.exists():
        return recorded.read_text(encoding="utf-8")
    return subprocess.check_output([sys.executable, program], encoding="utf-8")


def write_project(project: Path, programs: dict[str, Path]) -> None:
    (project / "programs").mkdir()
    for name, program in programs.items():
        shutil.copy(program, project / "programs" / f"{name}.py")
    expected = {name: expected_output(program) for name, program in programs.items()}
    steps = [f"test {name}\nask c run {name} => same\n" for name in programs]
    for file, text in {
        "contract.ini": "[contract]\nlanguage = python\n",
        "contract.py": CONTRACT,
        "expected.py": f"EXPECTED = {expected!a}\n",
        "programs.test": "deploy c\n" + "".join(steps),
    }.items():
        (project / file).write_text(text, encoding="utf-8")


def main(vtchain: str, folder: str) -> int:
    programs = {
        "p_" + re.sub(r"\W", "_", program.stem): program
        for program in sorted(Path(folder).glob("*.py"))
    }
    with tempfile.TemporaryDirectory() as project:
        write_project(Path(project), programs)
        command = [vtchain, "contract", "test", project]
        run = subprocess.run(
            command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8"
        )
    answers = re.findall(r"^ *got +(.*)", run.stdout, re.MULTILINE)
    if run.returncode != 0:
        print(run.stdout)
        if not answers or "deploy c" in run.stdout:
            return 2
    errors = [answer for answer in answers if answer.startswith("error")]
    placed = sum(bool(re.search(r"\.py:\d+", error)) for error in errors)
    print(
        f"{len(programs) - len(answers)} same, {placed} refused with file and line, "
        f"{len(errors) - placed} failed without them, "
        f"{len(answers) - len(errors)} silently different"
    )
    return 1 if len(answers) > len(errors) else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]) if len(sys.argv) == 3 else __doc__)
