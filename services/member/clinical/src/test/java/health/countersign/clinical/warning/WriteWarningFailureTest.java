package health.countersign.clinical.warning;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.fhirapi.BundleTestDriver;
import health.countersign.fhirapi.plan.BundleRequest;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.rules.resource.SecurityLabels;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a clinical check that is not possible is reported, and neither fails the write nor discloses anything. */
class WriteWarningFailureTest {
    private static final String ORDER = """
            {"resourceType": "MedicationRequest", "status": "active", "intent": "order",
             "medicationCodeableConcept": {"text": "Amoxicillin"}, "subject": {"reference": "Patient/p1"}}""";

    @Test
    void withholdsAWarningThatCannotBeAudited(@TempDir Path directory) throws Exception {
        Vertx vertx = Vertx.vertx();
        try (BundleTestDriver driver = new BundleTestDriver(directory)) {
            InMemoryConsortium.MemberNode hospital = driver.consortium().member("hospital-a");
            CardId card = driver.consortium().openCard();
            String allergy = "\"code\": {\"text\": \"Penicillin\"}, \"patient\": {\"reference\": \"Patient/p1\"}";
            driver.consortium()
                    .write(
                            "hospital-a",
                            InMemoryConsortium.change(
                                    card, InMemoryConsortium.entry("AllergyIntolerance", "a1", allergy)));
            StoreExecutor store = new StoreExecutor(vertx, "hospital-a", hospital.database());
            InstantSource broken = () -> {
                throw new IllegalStateException("the audit log is unavailable");
            };
            WarningService service = new WarningService(hospital.self());

            String audited = check(
                    driver, new WriteWarningChecker(store, new AccessAuditor(store, InstantSource.system()), service));
            String unaudited = check(driver, new WriteWarningChecker(store, new AccessAuditor(store, broken), service));

            assertThat(audited).contains("Penicillin");
            assertThat(unaudited).contains("201 Created", "check-failed").doesNotContain("Penicillin");
        } finally {
            vertx.close().await();
        }
    }

    @Test
    void callerWhoMayOnlyWriteDoesNotLearnThatTheOrderInheritedALabel(@TempDir Path directory) throws Exception {
        Vertx vertx = Vertx.vertx();
        try (BundleTestDriver driver = new BundleTestDriver(directory)) {
            CardId card = driver.consortium().openCard();
            InMemoryConsortium.MemberNode hospital = driver.consortium().member("hospital-a");
            StoreExecutor store = new StoreExecutor(vertx, "hospital-a", hospital.database());
            WriteWarningChecker checker = new WriteWarningChecker(
                    store, new AccessAuditor(store, InstantSource.system()), new WarningService(hospital.self()));
            BundleRequest order = order(driver.sender("hospital-a", "cards:write"));
            String before = check(driver, checker, order, WarningPreference.UNRESTRICTED);
            String restricted = """
                    "meta": {"security": [{"system": "%s", "code": "R"}]}, "status": "active", "intent": "order",
                    "medicationCodeableConcept": {"text": "Amoxicillin"}, "subject": {"reference": "Patient/p1"}
                    """.formatted(SecurityLabels.SYSTEM);

            driver.consortium()
                    .write(
                            "hospital-a",
                            InMemoryConsortium.change(
                                    card, InMemoryConsortium.entry("MedicationRequest", "m1", restricted)));

            assertThat(driver.plan(order).inheritedLabels()).containsKey(0);
            assertThat(check(driver, checker, order, WarningPreference.UNRESTRICTED))
                    .contains("record-incomplete")
                    .isEqualTo(before);
        } finally {
            vertx.close().await();
        }
    }

    private static BundleRequest order(BundleRequest.Sender sender) {
        return BundleRequest.single(
                sender,
                "POST",
                "MedicationRequest",
                Optional.empty(),
                Optional.empty(),
                ORDER.getBytes(StandardCharsets.UTF_8));
    }

    private static String check(BundleTestDriver driver, WriteWarningChecker checker) {
        return check(driver, checker, order(driver.sender("hospital-a")), WarningPreference.ALL);
    }

    private static String check(
            BundleTestDriver driver, WriteWarningChecker checker, BundleRequest request, WarningPreference preference) {
        ObjectNode response = JsonNodeFactory.instance.objectNode();
        response.putObject("response").put("status", "201 Created");
        return checker.check(
                        new WrittenDraftFinder(request, driver.plan(request), Map.of(0, response)), preference, false)
                .await()
                .addTo(0, response)
                .toString();
    }
}
