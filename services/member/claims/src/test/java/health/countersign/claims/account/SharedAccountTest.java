package health.countersign.claims.account;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.accounts.account.PostingType;
import health.countersign.claims.patient.ReceivableList;
import health.countersign.domain.Bytes;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.OrganizationId;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.emergency.EmergencyAccessGrant;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.reviewer.ProposalDelivery;
import health.countersign.member.submit.Submission;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.store.content.Content;
import health.countersign.store.entry.ResourceRepository;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that accounts stay the same through handovers, Consents, emergencies and repeated imports. */
@Tag("campaign")
class SharedAccountTest extends BillingTestBase {
    private static final String NARRATIVE = "{'text':{'status':'generated','div':'<div>again</div>'},";

    private final Map<String, Content.Entry> written = new HashMap<>();
    private int day;

    @Test
    void newOfficeGetsTheSameAccountsWithTheHistory() {
        open(A, B, INSURER);
        billWithAppealAndCancellation();

        write(A, handover(A, true, A, B, OFFICE, INSURER));
        exchangeKeys();

        assertThat(rows(OFFICE))
                .containsExactly(
                        "c1 paid 0 [] 2026-01-01",
                        "c2 reversed 100 [open, unanswered, overdue] 2026-01-03",
                        "c3 denied 100 [open, denied, overdue, appealed] 2026-01-06");
        assertThat(postings(OFFICE)).isEqualTo(postings(B)).contains("reversal 2026-01-05 100");
    }

    @Test
    void newOfficeWithoutTheHistoryIsToldThatItsAccountsAreIncomplete() {
        open(A, B, INSURER);
        send(B, bill("c1", INSURER));
        write(A, handover(A, false, A, B, OFFICE, INSURER));
        exchangeKeys();

        send(OFFICE, bill("c2", INSURER));

        assertThat(rows(OFFICE))
                .singleElement()
                .asString()
                .startsWith("c2 submitted")
                .endsWith("incomplete");
    }

    @ParameterizedTest
    @ValueSource(strings = {OFFICE, INSURER})
    void partyThatIsAddedAgainCatchesUpWithTheHistory(String returning) {
        open(A, B, OFFICE, INSURER, SECOND);
        send(B, bill("c1", INSURER));
        send(B, notice("n1", "c1", "active"));
        write(
                A,
                handover(
                        A,
                        false,
                        Stream.of(A, B, OFFICE, INSURER, SECOND)
                                .filter(party -> !party.equals(returning))
                                .toArray(String[]::new)));
        send(B, bill("c2", SECOND));
        if (returning.equals(OFFICE)) {
            send(INSURER, response("c1", 60));
            send(B, notice("n1", "c1", "cancelled"));
        }
        assertThat(rows(returning)).singleElement().asString().endsWith("incomplete");

        write(A, handover(A, true, A, B, OFFICE, INSURER, SECOND));
        exchangeKeys();

        assertThat(rows(returning)).isEqualTo(rows(B).subList(0, returning.equals(OFFICE) ? 2 : 1));
        assertThat(rows(B)).noneMatch(row -> row.endsWith("incomplete"));
    }

    @Test
    void newInsurerNeitherSeesNorInheritsTheClaimsOfAnother() {
        open(A, B, OFFICE, INSURER);
        send(OFFICE, entry("Claim", "c1", "'insurer':{'display':'Medicare'},'total':{'value':100,'currency':'USD'}"));

        write(A, handover(A, true, A, B, OFFICE, INSURER, SECOND));
        exchangeKeys();

        assertThat(rows(SECOND)).isEmpty();
        assertThat(payers(INSURER)).containsExactly(INSURER);

        write(A, handover(A, false, A, B, OFFICE, SECOND));
        send(OFFICE, bill("c2", SECOND));

        assertThat(payers(OFFICE)).containsExactly(INSURER, SECOND);
        assertThat(rows(SECOND)).singleElement().asString().startsWith("c2").doesNotContain("incomplete");
    }

    @Test
    void readerByConsentHasTheAccountsAndCatchesUpAfterAGap() {
        consortium.useRelationships(false);
        open(A, B, INSURER);
        billWithAppealAndCancellation();
        assertThat(rows(CLINIC)).isEmpty();

        write(A, InMemoryConsortium.consent("active", CLINIC));
        exchangeKeys();

        assertThat(rows(CLINIC)).isEqualTo(rows(B));

        write(A, InMemoryConsortium.consent("inactive", CLINIC));
        send(B, notice("n1", "c3", "active"));

        assertThat(rows(CLINIC)).hasSize(3).allMatch(row -> row.endsWith("incomplete"));
        assertThat(postings(CLINIC)).hasSize(postings(B).size() - 1);

        write(A, InMemoryConsortium.consent("active", CLINIC));
        exchangeKeys();

        assertThat(rows(CLINIC)).isEqualTo(rows(B));
        assertThat(postings(CLINIC)).isEqualTo(postings(B));
    }

    @Test
    void readerByConsentGetsNoAccountOfARelationship() {
        open(A, B, INSURER);
        billWithAppealAndCancellation();

        write(A, InMemoryConsortium.consent("active", CLINIC));
        exchangeKeys();

        assertThat(member(CLINIC).names(card)).contains("Patient/p1");
        assertThat(rows(CLINIC)).isEmpty();
    }

    @Test
    void insurerThatReadsByConsentGetsNoAccountOfAnotherInsurer() {
        open(A, B, INSURER);
        billWithAppealAndCancellation();

        write(A, InMemoryConsortium.consent("active", SECOND));
        exchangeKeys();
        send(B, bill("c4", INSURER));

        assertThat(postings(SECOND)).isEmpty();
    }

    @Test
    void emergencyReaderHasNoAccountsAfterTheEmergency() {
        consortium.useRelationships(false);
        open(A, B, INSURER);
        billWithAppealAndCancellation();
        member(A)
                .read(session -> new EmergencyAccessGrant(new OrganizationId(CLINIC), "fall", InMemoryConsortium.NOW)
                        .submissions(member(A).self(), session, card, "p1"))
                .forEach(group -> member(A)
                        .signGroup(group.toArray(Submission[]::new))
                        .forEach(change -> {
                            consortium.deliver(change);
                            consortium.commit(change);
                        }));
        exchangeKeys();

        assertThat(accountsAt(InMemoryConsortium.NOW)).hasSize(3);
        assertThat(accountsAt(InMemoryConsortium.NOW.plus(EmergencyAccessGrant.VALIDITY)))
                .isEmpty();
    }

    @Test
    void newNarrativeChangesNoPostingDateOrList() {
        open(A, B, INSURER);
        billWithAppealAndCancellation();
        send(B, notice("n1", "c3", "active"));
        send(B, bill("c4", INSURER));
        send(B, bill("c4", INSURER, "'status':'cancelled'"));
        ArrayNode accounts = query(B, report -> accountsOf(report, card));
        List<String> rows = rows(B);

        for (String id : List.of("to-c3", "c4", "to-c2", "n1", "c1", "to-c1", "appeal")) {
            Content.Entry entry = written.get(id);
            String body = NARRATIVE.replace('\'', '"')
                    + new String(entry.body().array(), StandardCharsets.UTF_8).substring(1);
            send(
                    id.startsWith("to-") ? INSURER : B,
                    new Content.Entry(entry.type(), id, Bytes.of(body.getBytes(StandardCharsets.UTF_8))));

            assertThat(rows(B)).as(id).isEqualTo(rows);
            assertThat(this.<ArrayNode>query(B, report -> accountsOf(report, card)))
                    .as(id)
                    .isEqualTo(accounts);
        }
    }

    /** Writes a paid claim, one with a canceled response, and a denied one whose appeal names no response. */
    private void billWithAppealAndCancellation() {
        send(B, bill("c1", INSURER));
        send(INSURER, response("c1", 100));
        send(B, bill("c2", INSURER));
        send(INSURER, response("c2", 100));
        send(INSURER, entry("ClaimResponse", "to-c2", "'status':'cancelled','request':{'identifier':{'value':'c2'}}"));
        send(B, bill("c3", INSURER));
        send(INSURER, response("c3", 0));
        send(
                B,
                entry(
                        "PaymentReconciliation",
                        "appeal",
                        "'status':'active','detail':[{'request':{'reference':'Claim/c3'}",
                        "'type':{'coding':[{'system':'%s','code':'appeal'}]}}]".formatted(PostingType.SYSTEM)));
    }

    private static Content.Entry notice(String id, String claim, String status) {
        return entry(
                "PaymentNotice",
                id,
                "'status':'%s','request':{'reference':'Claim/%s'},'amount':{'value':10}".formatted(status, claim));
    }

    /** Commits an entry that Kafka has received one day after the previous one, starting on January 1. */
    private void send(String author, Content.Entry entry) {
        ProposalSubmitted change = member(author).signUnresolved(update(author, entry));
        Instant time = Instant.parse("2026-01-01T12:00:00Z").plus(Duration.ofDays(day++));
        Stream.of(A, B, CLINIC, OFFICE, INSURER, SECOND)
                .map(each -> member(each))
                .forEach(node -> node.run(session -> ProposalDelivery.deliver(node.reviewer(), session, change, time)));
        consortium.deliver(change);
        consortium.commit(change);
        written.put(entry.id(), entry);
    }

    private List<ObjectNode> receivables(String organization) {
        return query(organization, report -> report.receivables(card, ReceivableList.ALL, 30));
    }

    private List<String> rows(String organization) {
        return receivables(organization).stream()
                .map(row -> "%s %s %s %s %s%s"
                        .formatted(
                                row.path("number").asText(),
                                row.path("state").asText(),
                                row.path("balance").asInt(),
                                row.path("lists")
                                        .valueStream()
                                        .map(JsonNode::asText)
                                        .toList(),
                                row.path("date").asText(),
                                row.path("incomplete").asBoolean() ? " incomplete" : ""))
                .toList();
    }

    private List<String> payers(String organization) {
        return receivables(organization).stream()
                .map(row -> row.path("payerMember").asText())
                .toList();
    }

    private List<String> postings(String organization) {
        return query(organization, report -> accountsOf(report, card))
                .valueStream()
                .flatMap(account -> account.path("postings").valueStream())
                .map(posting -> posting.path("kind").asText() + " "
                        + posting.path("date").asText() + " "
                        + posting.path("amount").asInt())
                .toList();
    }

    private ArrayNode accountsAt(Instant now) {
        LocalMember clinic = member(CLINIC).self();
        Caller staff = new Caller(clinic.id(), Set.of("cards:read"), "staff", now);
        return member(CLINIC)
                .read(session -> accountsOf(
                        new BillingReport(
                                clinic,
                                ResourceAccessPolicy.of(
                                        new ResourceRepository(session), staff, SmartScopeOperation.READ),
                                TODAY),
                        card));
    }
}
