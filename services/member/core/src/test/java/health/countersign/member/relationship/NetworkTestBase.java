package health.countersign.member.relationship;

import static health.countersign.member.restriction.ClaimTestBase.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.consortium.keys.PlannedFoundingMember;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.EndorsementStatus;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Handover;
import health.countersign.domain.MemberProfile;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.ResolvedPolicy;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.keyrecovery.KeyExchangeFixture;
import health.countersign.member.submit.Submission;
import health.countersign.platform.http.Problem;
import health.countersign.platform.http.ProblemException;
import health.countersign.rules.resource.MemberReferenceResolver;
import health.countersign.store.content.Content;
import health.countersign.store.entry.EntryTable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * Base class for tests in a consortium of competitors. Each hospital has its own billing office, the clinic has none,
 * and there are two plans. All share one card.
 */
abstract class NetworkTestBase {
    static final String A = "hospital-a";
    static final String B = "hospital-b";
    static final String CLINIC = "clinic";
    static final String OFFICE = "office-a";
    static final String RIVAL = "office-b";
    static final String PLAN = "plan-a";
    static final String OTHER_PLAN = "plan-b";
    static final List<String> MEMBERS = List.of(CLINIC, A, B, OFFICE, RIVAL, PLAN, OTHER_PLAN);
    static final String ACTIVE = "'status':'active'";
    static final String CANCELED = "'status':'cancelled'";

    @AutoClose
    InMemoryConsortium consortium;

    CardId card;

    /** The committed changes, oldest first. */
    final List<ProposalSubmitted> ledger = new ArrayList<>();

    @BeforeEach
    final void found(@TempDir Path directory) throws Exception {
        List<PlannedFoundingMember> founders = MEMBERS.stream()
                .map(id -> PlannedFoundingMember.of(
                        id, id, id.startsWith("plan") ? "insurance" : id.startsWith("office") ? "billing" : "medical"))
                .toList();
        consortium = new InMemoryConsortium(
                directory,
                FoundingTerms.withDefaults("network", founders, "embedded")
                        .withSharing(Optional.empty())
                        .withProfiles(Map.of(id(A), withOffice(OFFICE), id(B), withOffice(RIVAL))));
        card = CardId.random();
        commit(member(A).sign(InMemoryConsortium.opening(card)));
    }

    private static MemberProfile withOffice(String office) {
        return new MemberProfile(List.of(), List.of(), List.of(), List.of(id(office)));
    }

    static OrganizationId id(String member) {
        return new OrganizationId(member);
    }

    InMemoryConsortium.MemberNode member(String member) {
        return consortium.member(member);
    }

    /** Signs entries as new versions of whatever the author has stored under their names. */
    ProposalSubmitted sign(String author, Content.Entry... entries) {
        Map<String, Optional<ChangeId>> bases = new HashMap<>();
        for (Content.Entry entry : entries) {
            member(author)
                    .read(session -> new EntryTable(session).current(card, Optional.of(entry.type()), entry.id()))
                    .ifPresent(stored -> bases.put(entry.name(), Optional.of(stored.change())));
        }
        return member(author).sign(InMemoryConsortium.change(card, entries).withBases(bases));
    }

    ProposalSubmitted write(String author, Content.Entry... entries) {
        return commit(sign(author, entries));
    }

    /** Commits a change, which all of its reviewers must approve. */
    ProposalSubmitted commit(ProposalSubmitted change) {
        assertThat(refusals(change)).isEmpty();
        assertThat(EndorsementStatus.decide(
                        policy(change), consortium.deliver(change).values()))
                .isInstanceOf(EndorsementStatus.Endorsed.class);
        consortium.commit(change);
        ledger.add(change);
        return change;
    }

    ResolvedPolicy policy(ProposalSubmitted change) {
        return member(A).self().epoch().resolve(change.proposal().header());
    }

    /** Delivers a change, and returns its refusals as {@code member: code}. */
    List<String> refusals(ProposalSubmitted change) {
        return consortium.deliver(change).values().stream()
                .flatMap(response -> response.fold(
                        _ -> Stream.<String>empty(),
                        refusal -> refusal.reasons().stream()
                                .map(reason -> refusal.organization() + ": " + reason.code())))
                .toList();
    }

    List<String> readers(String entry) {
        return MEMBERS.stream()
                .filter(member -> member(member).names(card).contains(entry))
                .toList();
    }

    void handOver(String... parties) {
        Handover handover = new Handover(
                Stream.of(parties).map(NetworkTestBase::id).sorted().toList(), true);
        commit(member(A)
                .sign(Submission.of(
                        card, "handover", InMemoryConsortium.patient(), Duration.ofHours(1), Optional.of(handover))));
    }

    void exchangeKeys() {
        KeyExchangeFixture.exchange(MEMBERS.stream().map(this::member).toList());
    }

    static void assertProblem(int status, String code, ThrowingCallable call) {
        assertThatThrownBy(call)
                .rootCause()
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        refused -> assertThat(refused.problem())
                                .extracting(Problem::status, Problem::code)
                                .containsExactly(status, code));
    }

    static String naming(String element, String member) {
        return "'%s':{'identifier':{'system':'%s','value':'%s'}}"
                .formatted(element, MemberReferenceResolver.SYSTEM, member);
    }

    /** Returns a claim for 200 by hospital-a. */
    static Content.Entry claim(String id, String... fields) {
        return claimBy(A, id, fields);
    }

    static Content.Entry claimBy(String provider, String id, String... fields) {
        return entry(
                "Claim",
                id,
                String.join(",", fields),
                naming("provider", provider),
                "'use':'claim','identifier':[{'value':'%s'}],'total':{'value':200,'currency':'USD'}".formatted(id));
    }

    static String replacing(String claim) {
        return "'related':[{'claim':{'reference':'Claim/%s'},'relationship':{'coding':[{'code':'prior'}]}}]"
                .formatted(claim);
    }

    static Content.Entry response(String id, String claim) {
        return entry(
                "ClaimResponse",
                id,
                ACTIVE,
                "'outcome':'complete','request':{'reference':'Claim/%s'}".formatted(claim),
                "'payment':{'amount':{'value':100,'currency':'USD'}}");
    }

    /** Returns the patient's payment for the claim c1, or a refund. */
    static Content.Entry patientPayment(String id, int amount) {
        return patientPayment(id, "c1", amount);
    }

    static Content.Entry patientPayment(String id, String claim, int amount) {
        return InMemoryConsortium.entry("PaymentReconciliation", id, """
                "status":"active","paymentIdentifier":{"value":"%s"},"paymentAmount":{"value":%d,"currency":"USD"},
                "detail":[{"request":{"reference":"Claim/%s"},"amount":{"value":%2$d,"currency":"USD"},
                  "type":{"coding":[{"system":"https://countersign.health/posting-types","code":"patient-payment"}]}}]
                """.formatted(id, amount, claim));
    }
}
