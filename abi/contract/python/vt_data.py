# SPDX-License-Identifier: Apache-2.0
"""Lets libraries read the data files that the build has put into the file vt_files."""
import builtins
import io
import os
from pathlib import Path
from types import SimpleNamespace
from typing import Any

from vtchain import _host

# A file is its path and a colon, followed by its contents in hexadecimal.
files = dict(each.split(":") for each in _host.sources["vt_files"].split(";")[:-1])
_host.sources["vt_files"] = ""  # which would otherwise be in the image twice


def open_file(
    file: Any, mode: str = "r", buffering: int = -1, encoding: str | None = None,
    *options: Any, **named: Any,
) -> Any:
    path = os.path.normpath(file).lstrip("/")
    if set(mode) - set("rbt"):
        raise OSError(f"a contract cannot write {path}. Use storage.")
    if path not in files:
        raise FileNotFoundError(
            f"the contract has no file {path}. If a library has it, write that path "
            "as a string in the source, where the build looks for large files."
        )
    data = io.BytesIO(bytes.fromhex(files[path]))
    if "b" in mode:
        return data
    encoding = "utf-8" if encoding in (None, "locale") else encoding
    return io.TextIOWrapper(data, encoding, *options, **named)


vars(builtins)["open"] = vars(io)["open"] = open_file
vars(os)["getcwd"] = lambda: "/"
# pkgutil and importlib.resources ask a package's loader.
_host.Files.get_data = lambda path: open_file(path, "rb").read()
_host.Files.get_resource_reader = lambda name: SimpleNamespace(
    files=lambda: Path(name.replace(".", "/"))
)
