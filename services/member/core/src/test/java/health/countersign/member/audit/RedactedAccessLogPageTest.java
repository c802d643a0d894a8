package health.countersign.member.audit;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.audit.RedactedAccessLogPage.Page;
import health.countersign.store.audit.AuditActor;
import health.countersign.store.audit.AuditLogTable;
import health.countersign.store.audit.AuditLogTable.AccessEvent;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RedactedAccessLogPageTest extends InMemoryConsortiumTestBase {

    private CardId card;

    @BeforeEach
    void open() throws Exception {

        card = consortium.openCard();
    }

    private void read(long at, String organization, CardId cardId, String reason) {
        OrganizationId reader = new OrganizationId(organization);
        hospital.run(session -> new AuditLogTable(session)
                .add(new AccessEvent(at, reader, "dr-miller", cardId, "history", Optional.ofNullable(reason))));
    }

    private RedactedAccessLogPage page(Optional<Long> earlier, int limit) {
        return hospital.read(session -> RedactedAccessLogPage.of(session, card, new Page(earlier, limit)));
    }

    @Test
    void showsOrganizationTimeAndPurposeButNotUserOrResource() {
        read(1, "hospital-a", card, "ETREAT: Dr Miller found her unconscious");
        read(2, "billing-office", card, "claim");
        read(3, "hospital-a", card, null);

        JsonObject response = new JsonObject(page(Optional.empty(), 10)
                .json(hospital.self().id(), hospital.self().document())
                .toString());

        assertThat(response.getJsonArray("reads").stream().map(String::valueOf))
                .containsExactly(
                        "{\"at\":3,\"organization\":\"hospital-a\",\"roles\":[\"medical\"]}",
                        "{\"at\":2,\"organization\":\"billing-office\",\"roles\":[\"billing\"],\"purpose\":\"HPAYMT\"}",
                        "{\"at\":1,\"organization\":\"hospital-a\",\"roles\":[\"medical\"],\"purpose\":\"ETREAT\"}");
        assertThat(response.fieldNames()).containsExactly("organization", "reads", "earlier");
    }

    @Test
    void paginationReturnsEachEntryOnceDuringConcurrentWrites() {
        for (int at = 1; at <= 7; at++) {
            read(at, "hospital-a", card, "TREAT");
            read(at, "hospital-a", new CardId("00000000-0000-0000-0000-00000000000" + at), "TREAT");
        }

        List<Long> seen = new ArrayList<>();
        Optional<Long> earlier = Optional.empty();
        do {
            RedactedAccessLogPage page = page(earlier, 3);
            page.reads().forEach(read -> seen.add(read.at()));
            earlier = Optional.of(page.earlier());
            read(8, "hospital-a", card, "TREAT");
        } while (earlier.get() > 0);

        assertThat(seen).containsExactly(7L, 6L, 5L, 4L, 3L, 2L, 1L);
    }

    @Test
    void requestsForTheLogAreNotReadsButRemainVisible() {
        OrganizationId self = hospital.self().id();
        OrganizationId peer = new OrganizationId("clinic");
        Optional<AuditActor> patient = Optional.of(AuditActor.PATIENT);
        hospital.run(session -> new AuditLogTable(session)
                .add(List.of(
                        new AccessEvent(1, peer, "service", card, "reads", Optional.of("PATRQT")),
                        new AccessEvent(2, self, "p1", card, "reads at clinic"),
                        new AccessEvent(3, self, "p1", card, "holders", Optional.empty(), patient),
                        new AccessEvent(4, self, "officer", card, "reads"),
                        new AccessEvent(5, peer, "service", card, "citation 1", Optional.of("PATRQT")))));

        RedactedAccessLogPage all =
                hospital.read(session -> RedactedAccessLogPage.of(session, card, new Page(Optional.empty(), 10, true)));

        assertThat(page(Optional.empty(), 10).reads())
                .extracting(RedactedAccessRecord::at)
                .containsExactly(5L, 4L);
        assertThat(all.reads())
                .extracting(read -> read.action().orElseThrow().wire())
                .containsExactly("read", "read", "log-request", "log-request", "log-request");
    }

    @Test
    void cursorBeyondEndReturnsLatestEntries() {
        read(1, "hospital-a", card, "TREAT");

        assertThat(page(Optional.of(Long.MAX_VALUE), 10).reads()).hasSize(1);
        assertThat(page(Optional.of(0L), 10).reads()).isEmpty();
    }
}
