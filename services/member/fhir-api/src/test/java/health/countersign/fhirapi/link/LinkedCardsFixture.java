package health.countersign.fhirapi.link;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.ReviewResponse;
import health.countersign.fhirapi.FhirReadAndSearchApi;
import health.countersign.fhirapi.search.FhirReader;
import health.countersign.fhirapi.search.PageRequest;
import health.countersign.fhirapi.search.SearchQuery;
import health.countersign.fhirapi.search.SearchWarning;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.link.SamePatientDecisionPlanner;
import health.countersign.member.submit.Submission;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import health.countersign.store.entry.SamePatientDecision;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.function.Uncheck;

/** Creates and links cards in an {@link InMemoryConsortium}, and reads them as FHIR clients do. */
abstract class LinkedCardsFixture extends InMemoryConsortiumTestBase {
    static final String A = "hospital-a";
    static final String B = "hospital-b";
    static final String CLINIC = "clinic";
    static final String ILSE = person("Ilse", "Varnholt", "1964-04-17", "female");
    static final String TOBIAS = person("Tobias", "Quillfeldt", "2001-11-05", "male");

    static String person(String given, String family, String birthDate, String gender) {
        return "\"name\":[{\"family\":\"%s\",\"given\":[\"%s\"]}],\"birthDate\":\"%s\",\"gender\":\"%s\""
                .formatted(family, given, birthDate, gender);
    }

    static Parties parties(String... organizations) {
        return Parties.of(
                Stream.of(organizations).sorted().map(OrganizationId::new).toList());
    }

    /** Creates a card with {@code Patient/p1} and one Observation. */
    CardId open(Parties parties, String demographics) {
        CardId card = CardId.random();
        writeApproved(
                A, InMemoryConsortium.opening(card, parties, InMemoryConsortium.entry("Patient", "p1", demographics)));
        writeApproved(A, InMemoryConsortium.change(card, InMemoryConsortium.observation("o1", "final")));
        return card;
    }

    CardId open(String demographics) {
        return open(Parties.ALL, demographics);
    }

    void writeApproved(String author, Submission change) {
        assertThat(consortium.write(author, change).values())
                .isNotEmpty()
                .hasOnlyElementsOfType(ReviewResponse.Approval.class);
    }

    /** Links two cards in the way that a source system would, that is, without a manual review. */
    void link(String author, CardId one, CardId other) {
        writeApproved(author, InMemoryConsortium.change(one, linkEntry(other, "")));
        writeApproved(author, InMemoryConsortium.change(other, linkEntry(one, "")));
    }

    static Content.Entry linkEntry(CardId other, String moreFields) {
        return InMemoryConsortium.entry("Patient", "to-" + other, """
                %s"link":[{"other":{"reference":"Patient/p1"},"type":"seealso"},
                {"other":{"reference":"Patient/%s"},"type":"seealso"}]
                """.formatted(moreFields, patientId(other)));
    }

    static String patientId(CardId card) {
        return FhirIdAndSearchIndex.globalId(card, "Patient", "p1");
    }

    /**
     * Writes a new version of an entry on behalf of {@code author}, even if another organization wrote the current
     * version.
     */
    void update(String author, CardId card, Content.Entry entry) {
        ChangeId base = read(
                author,
                session -> new EntryTable(session)
                        .current(card, Optional.of(entry.type()), entry.id())
                        .orElseThrow()
                        .change());
        writeApproved(author, InMemoryConsortium.change(card, Map.of(entry.name(), Optional.of(base)), entry));
    }

    void decide(String organization, CardId one, CardId other, SamePatientDecision decision) {
        read(
                        organization,
                        session -> new SamePatientDecisionPlanner(self(organization), session)
                                .decide(one, other, decision))
                .forEach(change -> writeApproved(organization, change));
    }

    /** Reruns the database migration that introduced link reviews, to simulate an upgrade from an older release. */
    void migrateAgain(String... organizations) {
        String script = Uncheck.get(
                () -> IOUtils.resourceToString("/health/countersign/store/migration/view/V25__link_review.sql", UTF_8));
        Stream.of(organizations)
                .map(consortium::member)
                .forEach(node -> node.run(session ->
                        script.lines().filter(line -> line.startsWith("INSERT")).forEach(session::update)));
    }

    LocalMember self(String organization) {
        return consortium.member(organization).self();
    }

    <T> T read(String organization, Function<SqlSession, T> query) {
        return consortium.member(organization).read(query);
    }

    /**
     * The result of searching for a patient's Observations: the number of Observations found, and the codes of the
     * search's warnings.
     */
    record View(int observations, List<String> warnings) {
        static View of(int observations, String... warnings) {
            return new View(observations, List.of(warnings));
        }
    }

    View staffView(String organization, CardId card) {
        return view(new Caller(new OrganizationId(organization), Set.of("cards:read"), "nurse", Instant.now()), card);
    }

    View patientView(CardId card) {
        return view(
                new Caller(
                        new OrganizationId(A),
                        Set.of("patient/*.read"),
                        "self",
                        Optional.of(patientId(card)),
                        Instant.now()),
                card);
    }

    private View view(Caller caller, CardId card) {
        return read(caller.organization().value(), session -> {
            FhirReader reader =
                    FhirReadAndSearchApi.reader(session, caller, SmartScopeOperation.SEARCH, "https://here/fhir");
            View searched = view(reader.search(new SearchQuery.Parser("Observation", false)
                    .read(Map.of("patient", patientId(card)).entrySet())));
            assertThat(view(reader.everything(patientId(card), Set.of("Observation"), 0, PageRequest.first(), "")))
                    .isEqualTo(searched);
            return searched;
        });
    }

    private static View view(FhirReader.Page page) {
        return new View(
                page.bundle().path("total").asInt(),
                page.warnings().stream().map(SearchWarning::code).toList());
    }
}
