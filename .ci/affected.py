#!/usr/bin/env python3
"""Runs the tests that the changes in this checkout can affect, including uncommitted changes.

A test is affected if it refers to a changed class, directly or through other classes. A changed POM or resource counts
as a change of all classes beside it. Any other file affects the tests that name it or its folder.
"""

import argparse
import re
import subprocess
import sys
from collections import defaultdict
from collections.abc import Iterable
from pathlib import Path, PurePosixPath

from check_reports import read_shards

ROOT = Path(__file__).resolve().parent.parent
SOURCE = re.compile(r"(?P<module>.+)/src/(?P<set>main|test)/java/(?P<name>.+)\.java")
RESOURCE = re.compile(r"(?P<module>.+)/src/(?P<set>main|test)/.+")
QUALIFIED_NAME = re.compile(r"health\.countersign(?:\.[a-z0-9]+)*\.[A-Z]\w*")
SIMPLE_NAME = re.compile(r"\b[A-Z]\w*")
# These tests find their subjects by scanning the tree, so no reference leads to them.
SCANNING_TESTS = {
    ".java": ["ArchitectureTest", "ErrorReferenceTest", "ImportCyclesTest"],
    ".md": ["MarkdownLinksTest", "SettingsReferenceTest"],
}
# These modules run the integration tests of the modules that they depend on.
INTEGRATION_MODULES = ["infra/integration", "infra/integration-services"]


def class_name(path: str) -> str:
    """Returns the qualified name of the class in a source file, or an empty string for any other file."""
    source = SOURCE.fullmatch(path)
    return source["name"].replace("/", ".") if source else ""


def referenced_classes(path: str, text: str) -> set[str]:
    """Returns a superset of the classes that a source file refers to."""
    package = class_name(path).rpartition(".")[0]
    return {*QUALIFIED_NAME.findall(text), *(f"{package}.{name}" for name in SIMPLE_NAME.findall(text))}


def directly_affected(changed: str, sources: dict[str, str]) -> set[str]:
    """Returns the source files that count as changed because of one file, which may have been deleted."""
    file = PurePosixPath(changed)
    scanning = {path for path in sources if PurePosixPath(path).stem in SCANNING_TESTS.get(file.suffix, [])}
    if class_name(changed):
        return {changed} | scanning
    if changed == "pom.xml" or changed.startswith(".mvn/"):
        return set(sources)
    if file.name == "pom.xml":
        return {path for path in sources if path.startswith(f"{file.parent}/src/")}
    literals = [f'{name}"' for name in (file, *file.parents) if name == file or len(name.parts) > 1]
    mentioning = {path for path in sources if "/src/test/" in path and any(text in sources[path] for text in literals)}
    resource = RESOURCE.fullmatch(changed)
    beside = {path for path in sources if resource and path.startswith(f"{resource['module']}/src/{resource['set']}/")}
    return scanning | mentioning | beside


def affected_tests(changed: Iterable[str], sources: dict[str, str]) -> list[str]:
    """Returns the source files of the affected test classes. The sources map each Java file to its text."""
    users: dict[str, list[str]] = defaultdict(list)
    for path, text in sources.items():
        for name in referenced_classes(path, text):
            users[name].append(path)
    affected = {path for file in changed for path in directly_affected(file, sources)}
    pending = list(affected)
    while pending:
        found = set(users[class_name(pending.pop())]) - affected
        affected |= found
        pending += found
    return sorted(path for path in affected & sources.keys() if re.search(r"/src/test/.*(Test|IT)\.java$", path))


def maven_command(tests: list[str]) -> list[str]:
    """Returns the command that builds only what these tests need, and runs only them."""

    def selection(suffix: str) -> str:
        return ",".join(PurePosixPath(path).stem for path in tests if path.endswith(f"{suffix}.java")) or "None"

    modules = {path.partition("/src/")[0] for path in tests}
    if selection("IT") != "None":
        modules.update(INTEGRATION_MODULES)
    return [
        *["mvn", "-B", "-ntp", "-Pquick,campaigns", "-pl", ",".join(sorted(modules)), "-am", "verify"],
        *[f"-Dtest={selection('Test')}", "-Dsurefire.failIfNoSpecifiedTests=false"],
        *[f"-Dit.test={selection('IT')}", "-Dfailsafe.failIfNoSpecifiedTests=false"],
    ]


def git(*arguments: str) -> list[str]:
    """Returns the lines that git prints. If git fails, the script ends with its message."""
    command = ["git", "-c", "core.quotePath=false", *arguments]
    result = subprocess.run(command, cwd=ROOT, capture_output=True, encoding="utf-8", check=False)
    if result.returncode != 0:
        sys.exit(result.stderr.strip())
    return result.stdout.splitlines()


def read_sources() -> dict[str, str]:
    paths = git("ls-files", "--cached", "--others", "--exclude-standard", "*.java")
    return {path: (ROOT / path).read_text("utf-8") for path in paths if class_name(path) and (ROOT / path).exists()}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("base", nargs="?", default="origin/main", help="the revision to compare with (%(default)s)")
    parser.add_argument("--unit", action="store_true", help="leave out the integration tests")
    parser.add_argument("--list", action="store_true", help="print the tests instead of running them")
    arguments = parser.parse_args()
    changed = git("diff", "--name-only", "--no-renames", "--merge-base", arguments.base)
    changed += git("ls-files", "--others", "--exclude-standard")
    tests = affected_tests(changed, read_sources())
    names = {PurePosixPath(path).stem for path in tests}
    shards = read_shards(ROOT / ".ci" / "shards")
    affected_shards = [shard for shard in shards if names & {test.split("#")[0] for test in shards[shard]}]
    tests = [path for path in tests if not (arguments.unit and path.endswith("IT.java"))]
    print(f"changed files: {len(changed)}; affected test classes: {len(tests)}", file=sys.stderr)
    if affected_shards:
        print(f"shards with affected long-running tests: {' '.join(affected_shards)}", file=sys.stderr)
    if arguments.list or not tests:
        sys.stdout.writelines(f"{path}\n" for path in tests)
        return 0
    return subprocess.run(maven_command(tests), cwd=ROOT, check=False).returncode


if __name__ == "__main__":
    sys.exit(main())
