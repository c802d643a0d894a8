"""Tests which test classes affected.py selects for a change."""

import unittest
from pathlib import PurePosixPath

from affected import affected_tests, maven_command

MONEY = "common/domain/src/main/java/health/countersign/domain/Money.java"
MONEY_TEST = "common/domain/src/test/java/health/countersign/domain/MoneyTest.java"
BILL = "services/billing/src/main/java/health/countersign/billing/Bill.java"
BILL_IT = "services/billing/src/test/java/health/countersign/billing/BillIT.java"
SOURCES = {
    MONEY: "record Money() {}",
    MONEY_TEST: "class MoneyTest { Money money; }",
    BILL: "import health.countersign.domain.Money; record Bill(Money total) {}",
    BILL_IT: "class BillIT { Bill bill; }",
    "infra/kubernetes/src/test/java/health/countersign/kubernetes/ChartTest.java": '"../../helm/countersign"',
    "infra/architecture/src/test/java/health/countersign/architecture/MarkdownLinksTest.java": "",
}


def selected(*changed: str, sources: dict[str, str] | None = None) -> set[str]:
    return {PurePosixPath(path).stem for path in affected_tests(changed, sources or SOURCES)}


class AffectedTest(unittest.TestCase):
    def test_class_affects_its_direct_and_indirect_users(self) -> None:
        self.assertEqual(selected(MONEY), {"MoneyTest", "BillIT"})

    def test_class_does_not_affect_the_tests_of_its_dependencies(self) -> None:
        self.assertEqual(selected(BILL), {"BillIT"})

    def test_changed_test_affects_only_itself(self) -> None:
        self.assertEqual(selected(MONEY_TEST), {"MoneyTest"})

    def test_deleted_class_affects_its_former_users(self) -> None:
        remaining = {path: text for path, text in SOURCES.items() if path not in (MONEY, MONEY_TEST)}
        self.assertEqual(selected(MONEY, MONEY_TEST, sources=remaining), {"BillIT"})

    def test_resource_or_pom_affects_the_classes_beside_it(self) -> None:
        self.assertEqual(selected("common/domain/src/main/resources/rates.txt"), {"MoneyTest", "BillIT"})
        self.assertEqual(selected("common/domain/src/test/resources/rates.txt"), {"MoneyTest"})
        self.assertEqual(selected("services/billing/pom.xml"), {"BillIT"})

    def test_root_pom_affects_every_test(self) -> None:
        self.assertEqual(selected("pom.xml"), {"MoneyTest", "BillIT", "ChartTest", "MarkdownLinksTest"})

    def test_other_file_affects_the_tests_that_read_it(self) -> None:
        self.assertEqual(selected("helm/countersign/templates/service.yaml"), {"ChartTest"})
        self.assertEqual(selected("docs/claims/guide.md"), {"MarkdownLinksTest"})
        self.assertEqual(selected("LICENSE"), set())

    def test_unit_tests_build_only_their_own_modules(self) -> None:
        command = maven_command([MONEY_TEST])
        self.assertEqual(command[command.index("-pl") + 1], "common/domain")
        self.assertIn("-Dtest=MoneyTest", command)
        self.assertIn("-Dit.test=None", command)

    def test_integration_tests_also_build_the_module_that_runs_them(self) -> None:
        command = maven_command([BILL_IT])
        self.assertIn("infra/integration", command[command.index("-pl") + 1].split(","))
        self.assertIn("-Dit.test=BillIT", command)


if __name__ == "__main__":
    unittest.main()
