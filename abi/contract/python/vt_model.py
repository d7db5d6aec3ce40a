# SPDX-License-Identifier: Apache-2.0
"""The declarations of a class, with annotations as text. vt_reflect makes them."""


class DeclarationError(Exception):
    """A mistake in a declaration, with its file and line."""

    def __init__(self, where: str, message: str) -> None:
        super().__init__(message)
        self.where = where


class Variable:
    """A parameter, or an attribute of a class."""

    def __init__(self, where: str, name: str, annotation: str, has_value: bool) -> None:
        self.where = where
        self.name = name
        self.annotation = annotation
        self.has_value = has_value


class Function:
    def __init__(
        self, where: str, name: str, is_async: bool, decorators: list[str]
    ) -> None:
        self.where = where
        self.name = name
        self.is_async = is_async
        self.decorators = decorators
        self.parameters: list[Variable] = []
        self.returns = ""


class Class:
    def __init__(self, where: str) -> None:
        self.where = where
        self.attributes: list[Variable] = []
        self.functions: list[Function] = []


def depth(text: str) -> int:
    """Counts the brackets that the text leaves open."""
    return sum(map(text.count, "([{")) - sum(map(text.count, ")]}"))


def split(text: str, separator: str) -> list[str]:
    """Splits at the separators that are outside brackets."""
    parts: list[str] = []
    is_open = False
    for piece in text.split(separator):
        parts.append(parts.pop() + separator + piece if is_open else piece)
        is_open = depth(parts[-1]) > 0
    return [part.strip() for part in parts]


def lineage(cls: type, root: type) -> list[type]:
    """Returns the class and its ancestors below `root`, the oldest first."""
    if cls is root or not issubclass(cls, root):
        return []
    bases = reversed(cls.__bases__)
    older = [each for base in bases for each in lineage(base, root)]
    return older + [cls]
