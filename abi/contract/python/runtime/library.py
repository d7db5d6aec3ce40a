# SPDX-License-Identifier: Apache-2.0
"""Compiles the standard library. make.mjs runs this in the runtime's own CPython,
which at that point has only its built-in modules.
"""
import marshal
import zlib

# make.mjs provides these: a zip file, and the sources of two modules.
archive: bytes = globals()["archive"]
vt_runtime: bytes = globals()["vt_runtime"]
vt_sandbox: bytes = globals()["vt_sandbox"]

# These need a network, a terminal, files, other processes or JavaScript.
LEFT_OUT = """
    __hello__ __phello__ _pydatetime _pyio _pyodide _sitebuiltins aifc antigravity
    asyncio bdb cProfile cgi cgitb chunk cmd code codeop compileall concurrent crypt
    ctypes dbm doctest ftplib getpass http.client http.cookiejar http.server imaplib
    imghdr logging.config logging.handlers mailbox mailcap modulefinder multiprocessing
    netrc nntplib optparse pdb pickletools pipes poplib profile pstats pty py_compile
    pyclbr pydoc pyodide rlcompleter runpy shelve site site-packages smtplib sndhdr
    socketserver sunau tabnanny tarfile telnetlib this trace tty unittest
    urllib.request urllib.robotparser wave webbrowser wsgiref xmlrpc zipapp zoneinfo
""".split()


def number(at: int, size: int) -> int:
    return int.from_bytes(archive[at:at + size], "little")


def unzip() -> dict[str, bytes]:
    files = {}
    at = 0
    while archive.startswith(b"PK\3\4", at):
        name_end = at + 30 + number(at + 26, 2)
        start = name_end + number(at + 28, 2)
        data = archive[start:start + number(at + 18, 4)]
        is_deflated = number(at + 8, 2) != 0
        name = archive[at + 30:name_end].decode()
        files[name] = zlib.decompress(data, -15) if is_deflated else data
        at = start + len(data)
    return files


def compiled(source: bytes, path: str) -> bytes:
    return marshal.dumps(compile(source, f"<library>/{path}", "exec", optimize=2))


def compile_all(files: dict[str, bytes]) -> dict[str, tuple[bool, bytes]]:
    """Maps each module's name to whether it is a package, and its packed code."""
    modules = {}
    for path in sorted(files):
        name = path.removesuffix(".py").removesuffix("/__init__").replace("/", ".")
        is_left_out = any(f"{name}.".startswith(f"{each}.") for each in LEFT_OUT)
        if path.endswith(".py") and not is_left_out:
            code = zlib.compress(compiled(files[path], path), 9)
            modules[name] = (path.endswith("/__init__.py"), code)
    return modules


library = marshal.dumps(compile_all({**unzip(), "vt_sandbox.py": vt_sandbox}))
boot = compiled(vt_runtime, "vt_runtime.py")
