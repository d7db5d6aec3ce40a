# SPDX-License-Identifier: Apache-2.0
"""Writes archives that `vtchain app fetch` must refuse, and the action that
publishes one of them without the checks of `vtchain app publish`.

Usage: bundles.py archive NAME | bundles.py action NAME FILE_ID
"""
import stat
import sys
import warnings
import zipfile


def write_archive(name: str) -> None:
    warnings.simplefilter("ignore")  # about the duplicate
    with zipfile.ZipFile(f"{name}.zip", "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("web/app.json", '{"contracts": {"a": {}}}')
        if name == "escape":
            archive.writestr("web/../../escaped", "text")
        elif name == "link":
            link = zipfile.ZipInfo("web/link")
            link.external_attr = (stat.S_IFLNK | 0o777) << 16
            archive.writestr(link, "app.json")
        elif name == "twice":
            archive.writestr("web/app.json", "{}")
        elif name == "large":
            archive.writestr("web/zeros", bytes(64 << 20))


def print_action(name: str, file_id: str) -> None:
    text = bytes([len(name)]) + name.encode()
    # No source, use fee, period, share, exit methods or contracts.
    rest = bytes(32 + 16 + 8 + 1 + 2 + 1)
    print("main app_publish", (3 * text + bytes.fromhex(file_id) + rest).hex())


if __name__ == "__main__":
    if sys.argv[1] == "archive":
        write_archive(sys.argv[2])
    else:
        print_action(sys.argv[2], sys.argv[3])
