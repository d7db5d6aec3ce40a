# SPDX-License-Identifier: Apache-2.0
"""Usage: names.py TEMPLATE

Writes the interfaces names0.json, names1.json and so on. Each word in the template's
code becomes the name of a type, a method, a parameter, a field and an enum value, so
a compiler finds any word that the template uses but does not reserve.
"""
import json
import re
import sys
from pathlib import Path

HELP = ('*/ /* """ \\u000a \\N <b &c; @param {@link ??/\n#error\r\u2028\ufeff\u202e'
        ' 中文 " \\')
TYPES = ("bool int32 int amount bigint decimal string bytes address asset amount? "
         "bytes?[]? Choice Choice?[] Empty[][] Empty?").split()
ODD_NAMES = ["_", "_1", "__init__x", "URLList2x", "x" * 48, "mro", "then", "errno"]


def chunks(items, size):
    return [items[i:i + size] for i in range(0, len(items), size)]


def members(words):
    """Values of every type come last, where an earlier name could hide one."""
    return ([{"name": word, "type": "int"} for word in words]
            + [{"name": f"last{i}", "type": kind} for i, kind in enumerate(TYPES)])


def interface(name, words):
    groups = list(enumerate(map(members, chunks(words, 48))))
    titles = [word[0].upper() + word[1:] for word in words]
    return {
        "name": name, "help": HELP,
        "types": [{"name": "Choice", "values": words, "help": HELP},
                  {"name": "Empty", "fields": [], "help": HELP},
                  {"name": "Own", "fields": members(["own"])}]
        + [{"name": title, "fields": []} for title in titles]
        + [{"name": f"Group{i}", "fields": group} for i, group in groups],
        "methods": [{"name": word, "view": True} for word in words]
        + [{"name": f"ask{i}", "params": group, "view": True, "returns": "Empty?[]",
            "help": HELP} for i, group in groups]
        + [{"name": f"pay{i}", "params": group, "payable": True, "help": HELP,
            "returns": TYPES[i]} for i, group in groups],
        "events": [{"name": "Bare"}, {"name": "class", "fields": members(["name"])}],
    }


text = Path(sys.argv[1]).read_text()
text = text[text.index("\n@@"):]
for noise in (r'(?s)""".*?"""', r"(?s)/\*.*?\*/", r"//.*", r"\$\{.*?\}", r"@@ \S+",
              r'"[^"\n]* [^"\n]*"'):
    text = re.sub(noise, " ", text)
found = ODD_NAMES + re.findall(r"\b[A-Za-z]\w{0,40}\b", text, re.ASCII)
words = list({word.lower().replace("_", ""): word for word in found}.values())
for number, chunk in enumerate(chunks(words, 230)):
    Path(f"names{number}.json").write_text(
        json.dumps(interface(f"Names{number}", chunk)))
