# SPDX-License-Identifier: Apache-2.0
"""Usage: pack.py BUILT OUT VERSION

Gathers the packages of all client SDKs from the folder BUILT into OUT. It makes
those that only a release needs: the Python sdist, the Go module's zip file and the
archive of the C library.
"""

import json
import platform
import shutil
import subprocess
import sys
import zipfile
from pathlib import Path

# Go downloads only paths that begin with a host, and a `replace` leads to this one.
GO_PATH = "vtchain.example/client"


def pack_c(built: Path, out: Path, version: str) -> None:
    name = f"vtchain-client-{version}-{platform.machine()}"
    shutil.make_archive(
        str(out / name), "gztar", built, "vtchain-client", owner="root", group="root"
    )


def pack_csharp(built: Path, out: Path, version: str) -> None:
    shutil.copy(built / "feed" / f"VTChain.Client.{version}.nupkg", out)


def pack_go(built: Path, out: Path, version: str) -> None:
    """Writes a module proxy, as `go help goproxy` describes it."""
    module = built / "module"
    tag = f"v{version}"
    folder = out / GO_PATH / "@v"
    folder.mkdir(parents=True)
    (folder / "list").write_text(f"{tag}\n")
    (folder / f"{tag}.info").write_text(json.dumps({"Version": tag}))
    shutil.copy(module / "go.mod", folder / f"{tag}.mod")
    with zipfile.ZipFile(folder / f"{tag}.zip", "w", zipfile.ZIP_DEFLATED) as archive:
        for file in sorted(module.rglob("*")):
            if file.is_file():
                archive.write(file, f"{GO_PATH}@{tag}/{file.relative_to(module)}")


def pack_java(built: Path, out: Path, version: str) -> None:
    shutil.copytree(built / "repository", out, dirs_exist_ok=True)


def pack_python(built: Path, out: Path, version: str) -> None:
    shutil.copy(built / f"vtchain_client-{version}-py3-none-any.whl", out)
    backend = "import sys, setuptools.build_meta as b; b.build_sdist(sys.argv[1])"
    subprocess.run(
        [sys.executable, "-W", "ignore", "-c", backend, out],
        cwd=built,
        stdout=subprocess.DEVNULL,
        check=True,
    )


def pack_typescript(built: Path, out: Path, version: str) -> None:
    shutil.copy(built / "vtchain-client.tgz", out / f"vtchain-client-{version}.tgz")


def main(built: str, out: str, version: str) -> None:
    for language, pack in {
        "c": pack_c,
        "csharp": pack_csharp,
        "go": pack_go,
        "java": pack_java,
        "python": pack_python,
        "typescript": pack_typescript,
    }.items():
        folder = Path(out, language).resolve()
        folder.mkdir(parents=True)
        pack(Path(built, language), folder, version)


if __name__ == "__main__":
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    main(*sys.argv[1:])
