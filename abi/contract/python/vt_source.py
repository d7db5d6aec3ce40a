# SPDX-License-Identifier: Apache-2.0
"""Reads the declarations of classes from source text.

MicroPython drops annotations and does not keep the order of a class's members.
The text has compiled by the time it is read here, so it is valid Python.
"""
import sys

from vt_model import Class, DeclarationError, Function, Variable, depth, split

if sys.implementation.name != "micropython":
    from typing import Iterator


def read_variable(where: str, text: str) -> Variable:
    """Reads name [: annotation] [= value]."""
    parts = split(text, "=")
    name, _, annotation = parts[0].partition(":")
    return Variable(where, name.strip(), annotation.strip(), len(parts) > 1)


def read_function(where: str, text: str, decorators: list[str]) -> Function:
    head = split(split(text, ":")[0].replace("->", "\n"), "\n")
    name, _, rest = head[0].partition("(")
    function = Function(where, name.split()[-1], name.startswith("async"), decorators)
    function.parameters = [
        read_variable(where, part) for part in split(rest[:-1], ",")[1:] if part
    ]
    function.returns = head[1] if len(head) > 1 else ""
    return function


def string_end(text: bytes, start: int, quote: bytes) -> int:
    end = text.find(quote, start)
    escape = text.find(b"\\", start, end)
    while escape >= 0:
        end = text.find(quote, escape + 2)
        escape = text.find(b"\\", escape + 2, end)
    return len(text) if end < 0 else end


def without_text(source: str) -> str:
    """Removes comments, and empties the strings that cannot be annotations.

    It works on bytes, because indexing a str takes linear time.
    """
    text = source.encode() + b"\n#'\""
    size = len(text) - 3
    marks = {mark: text.find(mark) for mark in (b"#", b"'", b'"')}
    kept = []
    position = 0
    while position < size:
        for mark in marks:
            if marks[mark] < position:
                marks[mark] = text.find(mark, position)
        start = min(marks.values())
        kept.append(text[position:start])
        quote = text[start:start + 1]
        if quote == b"#":
            position = size if start == size else text.find(b"\n", start)
            continue
        if text.startswith(quote * 3, start):
            quote *= 3
        end = string_end(text, start + len(quote), quote)
        body = text[start + len(quote):end].decode()
        is_prose = len(quote) == 3 or text[start - 1] == ord("f")
        if is_prose or depth(body) != 0 or any(c in body for c in "\n:=#\\()>"):
            body = "(" + "\n" * body.count("\n") + ")" if "\n" in body else ""
        kept.append(b'"' + body.replace(",", ";").encode() + b'"')
        position = end + len(quote)
    return b"".join(kept).decode()


def statements(source: str) -> Iterator[tuple[int, int, str]]:
    """Yields the line, indentation and text of each logical line."""
    text = ""
    for number, line in enumerate(without_text(source).split("\n"), 1):
        if not text:
            first, indentation = number, len(line) - len(line.lstrip())
        text += line.strip()
        has_bracket = "(" in text or "[" in text or "{" in text
        if text.endswith("\\") or has_bracket and depth(text) > 0:
            text = text.rstrip("\\") + " "
        elif text:
            yield first, indentation, text
            text = ""


def is_name(text: str) -> bool:
    return text != "" and all(c.isalpha() or c.isdigit() or c == "_" for c in text)


def check_awaits(file: str, source: str) -> None:
    """MicroPython does not notice a coroutine that never runs."""
    lines = list(statements(source))
    names = [
        text.split("(")[0].split()[-1] for _, _, text in lines
        if text.startswith("async def ")
    ]
    for line, _, text in lines:
        target, _, name = text.split("(")[0].rpartition("=")
        name = name.replace("self.", "").strip()
        if "(" in text and name in names and not (target and ".send(" in source):
            raise DeclarationError(f"{file}:{line}", f"{name} is never awaited")


def read_classes(file: str, source: str) -> dict[str, Class]:
    """Returns the classes at the top level of a module."""
    classes: dict[str, Class] = {}
    current = None
    decorators: list[str] = []
    for line, indentation, text in statements(source):
        if indentation == 0:
            current, member_indentation = None, 0
            if text.startswith("class "):
                name = text[6:].replace("(", ":").split(":")[0].strip()
                current = classes[name] = Class(f"{file}:{line}")
        elif current and member_indentation in (0, indentation):
            member_indentation = indentation
            if text.startswith("@"):
                decorators.append(text[1:].split(".")[-1].strip())
            else:
                add_member(current, f"{file}:{line}", text, decorators)
                decorators = []
    return classes


def add_member(owner: Class, where: str, text: str, decorators: list[str]) -> None:
    if text.startswith(("def ", "async ")):
        owner.functions.append(read_function(where, text, decorators))
    else:
        variable = read_variable(where, text)
        if is_name(variable.name) and (variable.annotation or variable.has_value):
            owner.attributes.append(variable)


_modules: dict[str, dict[str, Class]] = {}


def declaration(cls: type) -> Class:
    file = str(sys.modules[cls.__module__].__file__)
    if file not in _modules:
        source = __import__("__main__").sources[file]
        if "async def " in source:
            check_awaits(file, source)
        _modules[file] = read_classes(file, source)
    if cls.__name__ not in _modules[file]:
        raise TypeError(f"define {cls.__name__} at the top level of its module")
    return _modules[file][cls.__name__]
