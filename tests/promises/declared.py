"""Lines of interface.txt from what the program and its published schemas say of themselves."""
import json
import re
import shlex

import yaml

from workspace import HERE, output


def commands():
    """The completion script comes from the parser itself, and has a line for each command and flag."""
    for line in output(HERE, "completion", "fish").splitlines():
        words = shlex.split(line.split(" -d ")[0], comments=True)
        options = {word: value for word, value in zip(words, words[1:] + [""]) if re.fullmatch("-[a-z]", word)}
        command = " ".join(["csnake", *options.get("-n", "").split()[1:]])
        flags = [dashes + options[key] for key, dashes in (("-s", "-"), ("-l", "--")) if key in options]
        for flag in flags:
            yield f"flag {command} {flag}" + (" VALUE" if options.keys() & {"-x", "-r"} else "")
        for word in options.get("-a", "").split():
            yield f"flag {command} {flags[-1]} {word}" if flags else f"command {command} {word}"


def schema_paths(root, schema, path="", inside=()):
    """Yields `a.b[].c` for each field of a JSON Schema, and `a.b = value` for each value of an enumeration."""
    if not isinstance(schema, dict):
        return
    if (reference := schema.get("$ref")) and reference not in inside:
        target = root
        for step in reference.split("/")[1:]:
            target = target[step]
        yield from schema_paths(root, target, path, (*inside, reference))
    for value in schema.get("enum", []):
        yield f"{path} = {json.dumps(value)}"
    parts = [(part, path) for key in ("oneOf", "anyOf", "allOf") for part in schema.get(key, [])]
    parts += [(schema.get("items"), f"{path}[]"), (schema.get("additionalProperties"), f"{path}.*")]
    for name, part in schema.get("properties", {}).items():
        yield f"{path}.{name}"
        parts.append((part, f"{path}.{name}"))
    for part, place in parts:
        yield from schema_paths(root, part, place, inside)


def schemas(source):
    config = json.loads(output(HERE, "help", "schema"))
    yield from (f"key {path[1:]}" for path in schema_paths(config, config))
    findings = json.loads(next(source.glob("docs/**/findings.schema.json")).read_text())
    yield from (f"schema findings {path}" for path in schema_paths(findings, findings))


def explorer(source):
    api = yaml.safe_load((source / "report/explorer/api/openapi.yaml").read_text())
    for route, methods in api["paths"].items():
        for method, operation in methods.items():
            yield f"route {method.upper()} {route}"
            for parameter in operation.get("parameters", []):
                yield f"route {method.upper()} {route} takes {parameter['name']}"
    own = tuple(f"#/components/schemas/{name}" for name in api["components"]["schemas"])
    for name, schema in api["components"]["schemas"].items():
        yield from (f"schema explorer {name}{path}" for path in schema_paths(api, schema, inside=own))


def variables(source):
    """The wrappers and the runtime list their variables nowhere else, so their sources are read."""
    for folder in "cli", "config", "instrument", "runner":
        for file in (source / folder).rglob("*"):
            if file.suffix in (".c", ".cc", ".h"):
                yield from (f"variable {name}" for name in re.findall(r'"(CSNAKE_[A-Z_]+)"', file.read_text()))


def everything(source):
    yield from commands()
    yield from schemas(source)
    yield from explorer(source)
    yield from variables(source)
    yield from (f"exit {code}" for code in re.findall(r"^ +(\d+) ", output(HERE, "help", "exit-codes"), re.M))
