# SPDX-License-Identifier: Apache-2.0
"""Compares the SDK's reader of declarations with CPython's parser, on seeded
random classes and on the SDK's own files. An argument sets the number of seeds.
"""
import ast
import random
import sys
from pathlib import Path

SDK = Path(__file__).resolve().parent.parent
sys.path.insert(0, str(SDK))
import vt_model  # noqa: E402
import vt_source  # noqa: E402

TEXTS = ["#", ")", "(", "[", ":", ",", "=", "->", "é", "\\\\", "\\'", '\\"', " ", "a"]
TYPES = ["int", "list[str]", "Map[tuple[A, B], C]", "A | None", "m.A", '"Tree"']
FUNCTIONS = (ast.FunctionDef, ast.AsyncFunctionDef)
BREAKS = ["", " ", "\n", "  # it's (\n\t"]


def random_value(pick: random.Random) -> str:
    quote = pick.choice(["'", '"', "'''", '"""'])
    texts = TEXTS + ["\nclass B:\n", "\n    x: int\n"] * (len(quote) == 3)
    text = quote + "".join(pick.choices(texts, k=pick.randrange(5))) + quote
    return pick.choice([text, "r" + text, f"{{1: {text}}}", f"f(a={text}, b=2)", "-1"])


def random_variable(pick: random.Random, name: str) -> str:
    value = pick.choice(["=", " = "]) + random_value(pick)
    return f"{name}: {pick.choice(TYPES)}" + pick.choice(["", value])


def random_member(pick: random.Random, name: str, indent: str) -> str:
    variables = [random_variable(pick, f"p{i}") for i in range(pick.randrange(3))]
    variables.sort(key=lambda text: "=" in text)
    parameters = ("," + pick.choice(BREAKS)).join(["self"] + variables)
    body = pick.choice([" pass", f"\n{indent * 2}x: int = {random_value(pick)}"])
    decorator = pick.choice(["", f"@view\n{indent}", f"@vt.view  # a\n\n{indent}"])
    function = f"def {name}({parameters}) -> \\\n {pick.choice(TYPES)}:{body}"
    return pick.choice(
        [decorator + function, random_variable(pick, name), random_value(pick)]
    )


def random_class(seed: int) -> str:
    pick = random.Random(seed)
    indent = pick.choice(["  ", "    ", "\t"])
    members = (indent + random_member(pick, f"m{i}", indent) for i in range(6))
    return "class A(B):\n" + pick.choice(["\n", "\n\n# '\n"]).join(members)


def normal(annotation: str) -> str:
    return ast.unparse(ast.parse(annotation, mode="eval")) if annotation else ""


def text_of(node: ast.AST | None) -> str:
    return ast.unparse(node) if node else ""


def compare_function(read: vt_model.Function, node: ast.FunctionDef) -> None:
    assert (read.name, read.where) == (node.name, f"f:{node.lineno}")
    assert normal(read.returns) == text_of(node.returns)
    assert len(read.decorators) == len(node.decorator_list)
    if node.args.vararg or node.args.kwarg or node.args.kwonlyargs:
        return
    assert [(p.name, normal(p.annotation)) for p in read.parameters] == [
        (p.arg, text_of(p.annotation)) for p in node.args.args[1:]
    ]
    assert sum(p.has_value for p in read.parameters) == len(node.args.defaults)


def compare(source: str) -> None:
    classes = vt_source.read_classes("f", source)
    nodes = [node for node in ast.parse(source).body if isinstance(node, ast.ClassDef)]
    assert list(classes) == [node.name for node in nodes]
    for read, node in zip(classes.values(), nodes):
        functions = [each for each in node.body if isinstance(each, FUNCTIONS)]
        for pair in zip(read.functions, functions, strict=True):
            compare_function(*pair)
        assert [
            (each.name, normal(each.annotation), each.has_value)
            for each in read.attributes if each.annotation
        ] == [
            (text_of(each.target), text_of(each.annotation), each.value is not None)
            for each in node.body if isinstance(each, ast.AnnAssign)
        ]


seeds = range(int(sys.argv[1]) if len(sys.argv) > 1 else 1000)
sources = [path.read_text(encoding="utf-8") for path in SDK.glob("**/*.py")]
for source in sources + [random_class(seed) for seed in seeds]:
    try:
        compare(source)
    except Exception:
        print(source)
        raise
