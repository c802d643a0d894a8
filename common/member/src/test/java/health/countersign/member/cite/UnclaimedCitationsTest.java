package health.countersign.member.cite;

import static health.countersign.member.Village.change;
import static health.countersign.member.Village.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.OrganizationId;
import health.countersign.member.Village;
import health.countersign.member.Village.House;
import health.countersign.member.review.resource.CareCitations;
import health.countersign.member.review.resource.FhirReference;
import health.countersign.member.store.reads.Reads;
import health.countersign.member.store.reads.Reads.Reading;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnclaimedCitationsTest {
    private static final String CITED = "citation " + "ab".repeat(32);

    @TempDir
    Path directory;

    private Village village;
    private CardId card;

    @BeforeEach
    void open() throws Exception {
        village = new Village(directory);
        card = village.openCard();
    }

    @AfterEach
    void close() {
        village.close();
    }

    private void cited(String organization, String what) {
        village.house("hospital-a").write(session -> {
            new Reads(session)
                    .add(new Reading(
                            Village.NOW.toEpochMilli(),
                            new OrganizationId(organization),
                            "clerk",
                            card,
                            what,
                            Optional.of("claim")));
            return null;
        });
    }

    private List<String> unclaimed(Duration later) {
        Instant now = Village.NOW.plus(later);
        House house = village.house("hospital-a");
        return house.database()
                .read(session -> new UnclaimedCitations(house.self().id(), session)
                        .find(0, now, 10).stream()
                                .map(found -> found.reading().what())
                                .toList());
    }

    @Test
    void aCitationIsListedThatNoClaimFollowedForThirtyDays() {
        cited("billing-office", CITED + " for Encounter/v1");
        cited("billing-office", CITED + " for Encounter/v2");
        cited("hospital-a", CITED);
        bill("v1");

        assertThat(unclaimed(Duration.ofDays(29))).isEmpty();
        assertThat(unclaimed(Duration.ofDays(31))).containsExactly(CITED + " for Encounter/v2");
    }

    @Test
    void whereNobodyNamedAVisitAnyClaimOfTheCardIsEnough() {
        cited("billing-office", CITED);
        assertThat(unclaimed(Duration.ofDays(31))).containsExactly(CITED);

        bill("v1");

        assertThat(unclaimed(Duration.ofDays(31))).isEmpty();
    }

    private void bill(String visit) {
        ProposalSubmitted bill =
                village.house("billing-office").sign(change(card, entry("Claim", "c1", """
                    "status":"active","item":[{"sequence":1,"encounter":[{"reference":"Encounter/%s"}]}]\
                    """.formatted(visit))));
        village.deliver(bill);
        village.commit(bill);
    }

    @Test
    void aDiagnosisIsAskedForWithTheVisitWhoseItemNamesIt() {
        JsonNode claim = entry("Claim", "c1", """
            "diagnosis":[{"sequence":1,"diagnosisReference":{"reference":"Condition/a"}},
            {"sequence":2,"diagnosisReference":{"reference":"Condition/b"}}],
            "item":[{"sequence":1,"diagnosisSequence":[1],"encounter":[{"reference":"Encounter/v1"}]},
            {"sequence":2,"diagnosisSequence":[2],"encounter":[{"reference":"urn:uuid:v2"}]}]\
            """).resource();

        assertThat(CareCitations.neededBy(claim)
                        .map(care -> care.reference().text() + " "
                                + BilledVisit.of(claim, care)
                                        .map(FhirReference::text)
                                        .orElse("-")))
                .containsExactlyInAnyOrder(
                        "Encounter/v1 -", "urn:uuid:v2 -", "Condition/a Encounter/v1", "Condition/b urn:uuid:v2");
    }
}
