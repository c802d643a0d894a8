package health.countersign.member.restriction;

import static health.countersign.member.InMemoryConsortium.observation;
import static health.countersign.member.restriction.RestrictionFixtures.labeled;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.ChangeId;
import health.countersign.domain.DisclosableField;
import health.countersign.domain.OrganizationId;
import health.countersign.fhir.value.FhirReference;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.citation.BillableVisit;
import health.countersign.member.citation.BillableVisitFinder;
import health.countersign.member.citation.BillableVisitQuery;
import health.countersign.member.citation.CitationProofIssuer;
import health.countersign.member.citation.CitedContentCache;
import health.countersign.platform.http.ProblemException;
import health.countersign.store.content.Content;
import io.vertx.core.MultiMap;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests that citations and visit searches obey security labels, restrictions and locks. */
class RestrictedDisclosureTest extends RestrictionTestBase {
    private static final String BILLING = "billing-office";
    private static final String DISCLOSED = "disclosed";

    @Test
    void restrictedEntryAndItsEarlierVersionsCannotBeCited() {
        open(A, B, BILLING);
        ChangeId plain = write(A, observation("o1", "final")).proposal().id();
        assertThat(cite(B, BILLING, plain, DisclosableField.CODE)).isEqualTo(DISCLOSED);

        ChangeId restricted =
                write(A, labeled("R", observation("o1", "final"))).proposal().id();

        assertThat(List.of(
                        cite(A, BILLING, plain, DisclosableField.CODE),
                        cite(B, BILLING, plain, DisclosableField.CODE),
                        cite(A, B, restricted, DisclosableField.CONTENT),
                        cite(A, A, restricted, DisclosableField.CODE)))
                .containsOnly("not-found");
        assertThat(outcome(
                        A,
                        service -> service.find(card, new OrganizationId(BILLING), FhirReference.of("Observation/o1"))))
                .isEqualTo("not-confirmed");
        assertThat(cite(A, A, restricted, DisclosableField.CONTENT))
                .as("the author's own export")
                .isEqualTo(DISCLOSED);
    }

    @Test
    void excludedPartyGetsNoCitationAndCitesOnlyItsOwnEntries() {
        open(A, B, BILLING);
        ChangeId foreign = write(A, observation("o1", "final")).proposal().id();
        ChangeId own = write(B, observation("o2", "final")).proposal().id();

        write(A, RestrictionFixtures.exclusion("active", B));

        assertThat(cite(A, B, foreign, DisclosableField.CODE)).isEqualTo("sharing-restricted");
        assertThat(cite(B, B, foreign, DisclosableField.CONTENT)).isEqualTo("not-found");
        assertThat(cite(B, BILLING, foreign, DisclosableField.CODE)).isEqualTo("not-found");
        assertThat(cite(B, BILLING, own, DisclosableField.CODE)).isEqualTo(DISCLOSED);
    }

    @Test
    void excludedOfficeIsToldOfTheRestrictionAfterItsRemoval() {
        open(A, B, BILLING);
        ChangeId change = write(A, observation("o1", "final")).proposal().id();
        write(A, RestrictionFixtures.exclusion("active", BILLING));
        write(A, handover(A, true, A, B));

        assertThat(cite(A, BILLING, change, DisclosableField.CODE)).isEqualTo("sharing-restricted");
        assertThat(cite(A, CLINIC, change, DisclosableField.CODE)).isEqualTo("not-found");
    }

    @Test
    void visitSearchOmitsRestrictedVisitsAndExcludedRequesters() {
        open(A, B, BILLING);
        write(A, visit("e1"));
        write(A, labeled("V", visit("e2")));
        assertThat(visits(B)).hasSize(1);
        assertThat(visits(BILLING)).as("the billing office").hasSize(2);

        write(A, RestrictionFixtures.exclusion("active", BILLING));
        assertThat(visits(BILLING)).isEmpty();
    }

    private static Content.Entry visit(String id) {
        return InMemoryConsortium.entry("Encounter", id, """
                "status":"finished","subject":{"reference":"Patient/p1"},"period":{"start":"2026-02-01"}""");
    }

    private List<BillableVisit> visits(String requester) {
        BillableVisitQuery query = BillableVisitQuery.of(
                MultiMap.caseInsensitiveMultiMap().add("from", "2026-02-01").add("author", A));
        return member(A)
                .read(session -> new BillableVisitFinder(member(A).self(), session, Instant.now())
                        .find(card, new OrganizationId(requester), query)
                        .visits());
    }

    private String cite(String holder, String requester, ChangeId change, DisclosableField field) {
        return outcome(holder, service -> service.cite(card, new OrganizationId(requester), change, 0, Set.of(field)));
    }

    /** Returns the error code of a request, or {@link #DISCLOSED} if it succeeds. */
    private String outcome(String holder, Consumer<CitationProofIssuer> request) {
        return member(holder).read(session -> {
            try {
                request.accept(new CitationProofIssuer(
                        member(holder).self(), session, new CitedContentCache(), Instant.now()));
                return DISCLOSED;
            } catch (ProblemException refused) {
                return refused.problem().code();
            }
        });
    }
}
