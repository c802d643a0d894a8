package health.countersign.member.card;

import static health.countersign.member.InMemoryConsortium.change;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import health.countersign.domain.CardId;
import health.countersign.domain.Citation;
import health.countersign.domain.DisclosableField;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.ReviewResponse;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FoundReference;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.citation.CitationProofIssuer;
import health.countersign.member.citation.CitedContentCache;
import health.countersign.member.submit.Submission;
import health.countersign.platform.http.Problem;
import health.countersign.platform.http.ProblemException;
import health.countersign.rules.resource.MemberReferenceResolver;
import health.countersign.rules.resource.RequiredCitationFinder;
import health.countersign.store.content.Content;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the protocol feature {@code large-claims} with claims that cite changes of the maximum size. */
@Tag("campaign")
class LargeClaimTest extends InMemoryConsortiumTestBase {
    private static final String OFFICE = "billing-office";
    private static final String INSURER = "insurer";

    /** With the encounter, these are the 254 services that a claim can always bill. */
    private static final int MAX_PROCEDURES = 253;

    private static final int CONDITIONS = 199;
    private static final String PERIOD = "{'start':'2025-06-01T10:00:00+02:00','end':'2026-01-27T10:00:00+01:00'}";
    private static final String CARE = "{'coding':[{'system':'http://snomed.info/sct','code':'385763009'}]}";

    private CardId card;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void largestClaimIsApprovedAndReadableWithAllCitations(boolean hasRelationships) {
        consortium.useRelationships(hasRelationships);
        recordStay();
        Submission claim = claim(MAX_PROCEDURES, CONDITIONS);

        ProposalSubmitted signed = consortium.member(OFFICE).sign(claim);
        Map<String, ReviewResponse> responses = consortium.deliver(signed);
        consortium.commit(signed);

        assertThat(claim.citations()).hasSize(453).allMatch(citation -> citation.leaves() == 250 * 7);
        assertThat(signed.proposal().header().touches()).hasSize(hasRelationships ? 2 : Header.MAX_TOUCHES);
        assertThat(responses).containsKey(INSURER);
        assertThat(responses.values()).hasOnlyElementsOfType(ReviewResponse.Approval.class);
        assertThat(read(INSURER, signed).opened().orElseThrow().content().citations())
                .isEqualTo(claim.citations());
        assertThat(consortium.member(INSURER).names(card)).contains("Claim/c1");
    }

    @Test
    void provenanceOfAWholeLongRecordFits() {
        card = consortium.openCard();
        String targets = Stream.generate(
                        () -> "{'reference':'https://lab.example/fhir/Observation/%s'}".formatted(UUID.randomUUID()))
                .limit(22_000)
                .collect(Collectors.joining(",\n" + " ".repeat(30)));
        Submission provenance = change(
                card,
                entry(
                        "Provenance",
                        "all",
                        "'recorded':'2026-02-01T00:00:00Z','agent':[{'who':{'display':'Lab'}}],'target':[" + targets
                                + "]"));

        consortium.proposeAndCommit("hospital-a", provenance);

        assertThat(consortium.member("clinic").names(card)).contains("Provenance/all");
    }

    @Test
    void errorsNameTheLimits() {
        consortium.useRelationships(false);
        recordStay();

        Problem tooManyServices = problemOf(claim(MAX_PROCEDURES + 1, 0));
        Submission largest = claim(MAX_PROCEDURES, CONDITIONS);
        Problem tooManyCitations = problemOf(largest.withCitations(largest.citations()));

        assertThat(tooManyServices.status()).isEqualTo(422);
        assertThat(tooManyServices.detail()).contains("modifies 257", "split a claim that bills more than 254");
        assertThat(tooManyCitations.status()).isEqualTo(413);
        assertThat(tooManyCitations.detail()).contains("906 citations", "fewer or smaller resources");
    }

    @Test
    void contentAboveTheLimitOfItsEpochStaysUnreadableAfterTheFeatureIsEnabled() {
        recordStay();
        consortium.disableFeatures(ProtocolFeature.LARGE_CLAIMS);
        consortium.signRegardless();
        // This claim exceeds the limit for compressed content without the feature.
        ProposalSubmitted early = consortium.member(OFFICE).sign(claim(105, 0));

        ReviewResponse response = consortium.member(INSURER).receive(early).orElseThrow();
        consortium.amend(members -> members);

        assertThat(((ReviewResponse.Refusal) response).reasons())
                .containsExactly(MandatoryRefusalReason.CONTENT_UNREADABLE.finding());
        assertThat(read(INSURER, early))
                .isEqualTo(new ContentDecryptionResult.Damaged(MandatoryRefusalReason.CONTENT_UNREADABLE));
    }

    private ContentDecryptionResult read(String organization, ProposalSubmitted change) {
        MemberNode reader = consortium.member(organization);
        return reader.read(session -> new ChangeContentDecryptor(reader.self(), session)
                .read(change.proposal().header(), Optional.of(change.ciphertext())));
    }

    private Problem problemOf(Submission claim) {
        Throwable failure = catchThrowable(() -> consortium.member(OFFICE).sign(claim));
        assertThat(failure).cause().isInstanceOf(ProblemException.class);
        return ((ProblemException) failure.getCause()).problem();
    }

    /** Opens a card, and records one encounter with its procedures and conditions in two full changes. */
    private void recordStay() {
        card = consortium.openCard();
        String ofStay =
                "'code':" + CARE + ",'subject':{'reference':'Patient/p1'},'encounter':{'reference':'Encounter/e1'}";
        Content.Entry encounter = entry(
                "Encounter",
                "e1",
                "'status':'finished','class':{'code':'IMP'},'type':[" + CARE
                        + "],'subject':{'reference':'Patient/p1'},'period':" + PERIOD);
        Stream<Content.Entry> procedures = IntStream.range(0, 2 * Content.MAX_ENTRIES - CONDITIONS - 1)
                .mapToObj(i -> entry("Procedure", id(i), ofStay + ",'status':'completed','performedPeriod':" + PERIOD));
        Stream<Content.Entry> conditions = IntStream.range(0, CONDITIONS)
                .mapToObj(i -> entry("Condition", "c" + id(i), ofStay + ",'onsetPeriod':" + PERIOD));
        List<Content.Entry> all = Stream.concat(Stream.of(encounter), Stream.concat(procedures, conditions))
                .toList();
        for (int from = 0; from < all.size(); from += Content.MAX_ENTRIES) {
            consortium.proposeAndCommit(
                    "hospital-a",
                    change(card, all.subList(from, from + Content.MAX_ENTRIES).toArray(Content.Entry[]::new)));
        }
    }

    /** Returns a claim for the stay, with the citations of the encounter, the procedures and the diagnoses. */
    private Submission claim(int procedures, int diagnoses) {
        String fields = """
                'status':'active','use':'claim','type':{'coding':[{'code':'institutional'}]},
                'patient':{'reference':'Patient/p1'},'created':'2026-02-01','billablePeriod':%s,
                'provider':{'display':'Hospice'},'priority':{'coding':[{'code':'normal'}]},
                'insurer':{'identifier':{'system':'%s','value':'insurer'}},
                'insurance':[{'sequence':1,'focal':true,'coverage':{'display':'Medicare'}}],
                'item':[{'sequence':1,'productOrService':%s,'encounter':[{'reference':'Encounter/e1'}]}]
                """.formatted(PERIOD, MemberReferenceResolver.SYSTEM, CARE)
                + references("procedure", procedures, i -> "Procedure/" + id(i))
                + references("diagnosis", diagnoses, i -> "Condition/c" + id(i));
        Content.Entry claim = entry("Claim", "c1", fields);
        return change(card, claim)
                .withCitations(cite(RequiredCitationFinder.requiredBy(claim.resource())
                        .map(FoundReference::reference)
                        .toList()));
    }

    private List<Citation> cite(List<FhirReference> references) {
        Set<DisclosableField> fields =
                RequiredCitationFinder.FIELDS.stream().map(DisclosableField::of).collect(Collectors.toSet());
        return hospital.read(session -> {
            CitationProofIssuer issuer =
                    new CitationProofIssuer(hospital.self(), session, new CitedContentCache(), Instant.now());
            return references.stream()
                    .map(reference -> issuer.cite(card, new OrganizationId(OFFICE), reference, fields))
                    .toList();
        });
    }

    private static String references(String field, int count, IntFunction<String> target) {
        return count == 0
                ? ""
                : IntStream.range(0, count)
                        .mapToObj(i -> "{'sequence':%d,'%sReference':{'reference':'%s'}}"
                                .formatted(i + 1, field, target.apply(i)))
                        .collect(Collectors.joining(",", ",'" + field + "':[", "]"));
    }

    /** Returns an id that is as long as a UUID. */
    private static String id(int number) {
        return "%036d".formatted(number);
    }

    private static Content.Entry entry(String type, String id, String fields) {
        return InMemoryConsortium.entry(type, id, fields.replace('\'', '"'));
    }
}
