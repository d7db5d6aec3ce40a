# SPDX-License-Identifier: Apache-2.0
"""Usage: generate.py OUTPUT_FOLDER VERSION SCHEMA...

Renders templates/ once, and templates/module/ once for each schema.
"""
import json
import sys
from functools import partial
from pathlib import Path

import jinja2
import yaml

import methods
import model
import optional
import params
import wording

TEMPLATES = Path(__file__).parent / "templates"
METHODS = Path(__file__).parents[2] / "api" / "methods.yaml"
COMMANDS = Path(__file__).parents[1] / "cli" / "commands.yaml"


def write(path: Path, text: str) -> None:
    """Leaves an unchanged file alone, so that make rebuilds nothing for it."""
    if not path.exists() or path.read_text("utf-8") != text:
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text, "utf-8")


def main(output: Path, version: str, *schemas: Path) -> None:
    modules = model.load(list(schemas))
    reservations = optional.load(modules)
    api = methods.Api(METHODS, modules)
    environment = jinja2.Environment(
        loader=jinja2.FileSystemLoader(TEMPLATES), trim_blocks=True,
        lstrip_blocks=True, keep_trailing_newline=True,
        undefined=jinja2.StrictUndefined)
    environment.filters["quote"] = json.dumps
    environment.filters["utf8_quote"] = partial(json.dumps, ensure_ascii=False)
    environment.globals["modules"] = modules
    environment.globals["commands"] = model.commands(COMMANDS, modules)
    environment.globals["optional"] = reservations
    environment.globals["sections"] = params.load(
        modules, [reserved.name for reserved in reservations])
    environment.globals["limits"] = model.limits(modules)
    environment.globals["wordings"] = wording.load(modules)
    environment.globals.update(api=api, openrpc=api.document(version))
    for name in environment.list_templates(["j2"]):
        template, path = environment.get_template(name), Path(name)
        if path.parent.name != "module":
            write(output / path.with_suffix(""), template.render())
            continue
        for index, module in enumerate(modules):
            write(output / module.folder / path.stem,
                  template.render(m=module, index=index))


if __name__ == "__main__":
    try:
        main(Path(sys.argv[1]), sys.argv[2], *map(Path, sys.argv[3:]))
    except (model.SchemaError, yaml.YAMLError, OSError) as error:
        sys.exit(f"schema error: {error}")
