#!/usr/bin/env python3
"""Checks Maven's test reports for tests that failed, did not run, or passed only on retry."""

import argparse
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from xml.etree import ElementTree

# SampleDataLocator skips a test with this message if its optional sample files are missing.
MISSING_SAMPLES = "no ../shared/"


@dataclass(frozen=True)
class TestResult:
    """The result of one test, or of a class that ran no test, in which case the method is empty."""

    class_name: str
    method: str
    skip_reason: str | None
    passed_on_retry: bool = False
    failed: bool = False

    def __str__(self) -> str:
        return f"{self.class_name}#{self.method}" if self.method else self.class_name

    def matches(self, selector: str) -> bool:
        """Returns whether a selector of the form Class or Class#method includes this test."""
        outer_class = self.class_name.rsplit(".", 1)[-1].split("$")[0]
        return selector in (outer_class, f"{outer_class}#{self.method.split('(')[0].split('[')[0]}")


def read_shards(file: Path) -> dict[str, list[str]]:
    """Returns the test selectors of each shard."""
    shards: dict[str, list[str]] = {}
    for line in file.read_text(encoding="utf-8").splitlines():
        if line.strip() and not line.startswith("#"):
            shard, selector = line.split()[:2]
            shards.setdefault(shard, []).append(selector)
    return shards


def read_report(file: Path) -> Iterator[TestResult]:
    suite = ElementTree.parse(file).getroot()
    # The attribute "tests" is 0 for a class with nested tests, so only the test cases show whether it has run.
    cases = suite.findall("testcase")
    if not cases:
        yield TestResult(suite.get("name", ""), "", "the class ran no test; see LEFT OUT above")
    for case in cases:
        skipped = case.find("skipped")
        reason = None if skipped is None else (skipped.get("message") or skipped.text or "").strip().split("\n")[0]
        retried = any(child.tag in ("flakyFailure", "flakyError") for child in case)
        failed = any(child.tag in ("failure", "error") for child in case)
        yield TestResult(case.get("classname", ""), case.get("name", ""), reason, retried, failed)


def check_skips(results: list[TestResult], deferred: list[str]) -> list[str]:
    """Prints the expected skips and returns an error for each other one. Shards run the deferred tests."""
    errors = []
    deferred_count = 0
    for result in results:
        if result.skip_reason is None:
            continue
        if any(result.matches(selector) for selector in deferred):
            deferred_count += 1
        elif MISSING_SAMPLES in result.skip_reason:
            print(f"skipped without its sample files: {result}")
        else:
            errors.append(f"skipped unexpectedly: {result}: {result.skip_reason}")
    if deferred_count:
        print(f"{deferred_count} long-running tests are left to the shards in .ci/shards")
    return errors


def check(
    results: list[TestResult], shards: dict[str, list[str]], shard: str | None, strict: bool, partial: bool
) -> list[str]:
    """Returns the errors of a run. The shard is None for a run without the long-running tests."""
    long_running = [selector for selectors in shards.values() for selector in selectors]
    errors = check_skips(results, [] if shard else long_running)
    # Maven succeeds despite failed tests if the environment sets maven.test.failure.ignore.
    errors += [f"failed: {result}" for result in results if result.failed]
    # A run without the long-running tests reports them as skipped, so a misspelled name fails there too.
    expected = shards[shard] if shard else long_running
    for selector in [] if partial else expected:
        if not any(result.matches(selector) for result in results):
            errors.append(f"listed in .ci/shards, but not in any test report: {selector}")
    retried = [f"passed only on retry: {result}" for result in results if result.passed_on_retry]
    if strict:
        errors += retried
    elif retried:
        print(*retried, sep="\n")
    executed = sum(result.skip_reason is None for result in results)
    print(f"{executed} tests ran, and {len(retried)} of them passed only on retry")
    return errors if executed else [*errors, "no test ran"]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("checkout", type=Path, help="the checkout in which the tests ran")
    parser.add_argument("--shard", help="the shard of .ci/shards that ran")
    parser.add_argument("--partial", action="store_true", help="the run included only some test classes")
    parser.add_argument("--fail-on-retry", action="store_true", help="fail if a test passed only on retry")
    arguments = parser.parse_args()
    reports = sorted(arguments.checkout.glob("**/target/**/*-reports/TEST-*.xml"))
    results = [result for report in reports for result in read_report(report)]
    shards = read_shards(arguments.checkout / ".ci" / "shards")
    errors = check(results, shards, arguments.shard, arguments.fail_on_retry, arguments.partial)
    for error in errors:
        print(f"ERROR: {error}")
    return 1 if errors else 0


if __name__ == "__main__":
    sys.exit(main())
