"""Tests check_reports.py with reports in the format of Maven Surefire 3."""

import tempfile
import unittest
from pathlib import Path

from check_reports import check, read_report

SHARDS = {"slow": ["SlowIT", "MixedIT#slow"]}
PASSED = '<testcase name="quick" classname="a.MixedIT"/>'
DEFERRED = """
    <testcase name="any" classname="a.SlowIT$Nested"><skipped message="takes minutes"/></testcase>
    <testcase name="slow(int)" classname="a.MixedIT"><skipped message="takes minutes"/></testcase>"""
WHOLE_SHARD = '<testcase name="any" classname="a.SlowIT"/><testcase name="slow(int)[1]" classname="a.MixedIT"/>'
RETRIED = '<testcase name="unstable" classname="a.FlakyIT"><flakyFailure message="timeout"/></testcase>'


def errors(test_cases: str, shard: str | None = None, strict: bool = False, partial: bool = False) -> list[str]:
    with tempfile.TemporaryDirectory() as directory:
        report = Path(directory, "TEST-a.Suite.xml")
        report.write_text(f'<testsuite name="a.Suite">{test_cases}</testsuite>', encoding="utf-8")
        return check(list(read_report(report)), SHARDS, shard, strict, partial)


class CheckReportsTest(unittest.TestCase):
    def test_commit_checks_may_skip_the_tests_of_shards(self) -> None:
        self.assertEqual(errors(PASSED + DEFERRED), [])

    def test_other_skips_fail_even_in_a_listed_class(self) -> None:
        skipped = '<testcase name="slower" classname="a.MixedIT"><skipped message="disabled"/></testcase>'
        self.assertEqual(errors(PASSED + DEFERRED + skipped), ["skipped unexpectedly: a.MixedIT#slower: disabled"])

    def test_missing_samples_are_allowed(self) -> None:
        skipped = """<testcase name="reads" classname="a.SampleTest"><skipped type="TestAbortedException">
            TestAbortedException: Assumption failed: no ../shared/samples/x\n\tat a.B</skipped></testcase>"""
        self.assertEqual(errors(PASSED + DEFERRED + skipped), [])

    def test_shard_must_run_all_of_its_tests(self) -> None:
        self.assertEqual(errors(WHOLE_SHARD, "slow"), [])
        self.assertEqual(len(errors(PASSED + DEFERRED, "slow")), 2)

    def test_listed_test_that_does_not_exist_fails(self) -> None:
        self.assertIn("listed in .ci/shards, but not in any test report: SlowIT", errors(PASSED))

    def test_partial_run_need_not_report_the_tests_of_shards(self) -> None:
        self.assertEqual(errors(PASSED, partial=True), [])

    def test_retry_fails_only_a_strict_run(self) -> None:
        self.assertEqual(errors(DEFERRED + RETRIED), [])
        self.assertEqual(errors(DEFERRED + RETRIED, strict=True), ["passed only on retry: a.FlakyIT#unstable"])

    def test_failure_that_maven_ignored_fails(self) -> None:
        failed = '<testcase name="wrong" classname="a.BrokenIT"><failure/><rerunFailure/></testcase>'
        self.assertEqual(errors(DEFERRED + failed), ["failed: a.BrokenIT#wrong"])

    def test_class_without_results_fails(self) -> None:
        self.assertIn("skipped unexpectedly: a.Suite: the class ran no test; see LEFT OUT above", errors(""))
        self.assertIn("no test ran", errors(""))


if __name__ == "__main__":
    unittest.main()
