package health.countersign.fhirapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.CardId;
import health.countersign.fhir.value.OriginalLinks;
import health.countersign.fhirapi.search.FhirReader;
import health.countersign.fhirapi.search.OrganizationDataVisibility;
import health.countersign.fhirapi.search.SearchQuery;
import health.countersign.fhirapi.search.SearchWarning;
import health.countersign.member.InMemoryConsortium;
import health.countersign.platform.auth.Caller;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.content.Content;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests chained searches with two patients. Ana has one visit and two weight Observations, one of which is old. Bob has
 * an emergency visit and one weight Observation.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ChainsTest {
    private static final String A = "hospital-a";
    private static final Set<String> ALL = Set.of("cards:read");

    @TempDir
    static Path directory;

    @AutoClose
    private InMemoryConsortium consortium;

    private CardId ana;
    private CardId bob;

    @BeforeAll
    void createRecords() throws Exception {
        consortium = new InMemoryConsortium(directory);
        ana = consortium.openCard(A, person("ana"));
        bob = consortium.openCard(A, person("bob"));
        consortium.write(
                A,
                InMemoryConsortium.change(
                        ana,
                        visit("ana", "AMB"),
                        weight("old", "ana", "2025", "60.0"),
                        weight("new", "ana", "2026", "61.5")));
        consortium.write(
                A, InMemoryConsortium.change(bob, visit("bob", "EMER"), weight("heavy", "bob", "2026", "120")));
    }

    private static Content.Entry person(String name) {
        return InMemoryConsortium.entry(
                "Patient",
                name,
                "\"identifier\":[{\"value\":\"n-%s\"}],\"name\":[{\"given\":[\"%1$s\"]}]".formatted(name));
    }

    private static Content.Entry visit(String of, String kind) {
        return InMemoryConsortium.entry("Encounter", "visit-" + of, """
            "status":"finished","class":{"code":"%s"},"subject":{"reference":"Patient/%s"}""".formatted(kind, of));
    }

    private static Content.Entry weight(String id, String of, String year, String kilos) {
        return InMemoryConsortium.entry("Observation", id, """
            "status":"final","code":{"coding":[{"code":"29463-7"},{"code":"%s"}]},"identifier":[{"value":"%1$s"}],
            "subject":{"reference":"Patient/%s"},"encounter":{"reference":"Encounter/visit-%2$s"},
            "effectiveDateTime":"%s","valueQuantity":{"value":%s,"code":"kg"}""".formatted(id, of, year, kilos));
    }

    private FhirReader.Page read(String organization, Set<String> scopes, String url) {
        InMemoryConsortium.MemberNode node = consortium.member(organization);
        Caller caller = new Caller(node.self().id(), scopes, "tester", Optional.of("ana"), Instant.now());
        String[] parts = url.split("\\?", 2);
        ReadRequest request = ReadRequest.of(SearchQuery.path(parts[0]), SearchQuery.parameters(parts[1]), false);
        return node.read(session -> request.action()
                        .apply(FhirReadAndSearchApi.reader(
                                session,
                                caller,
                                request.permission(),
                                OrganizationDataVisibility.of(node.self(), false),
                                BundleTestDriver.BASE)))
                .page();
    }

    private static List<String> ids(FhirReader.Page page) {
        return FhirJsonCodec.read(FhirJsonCodec.bytes(page.bundle()))
                .path("entry")
                .valueStream()
                .filter(entry -> entry.at("/search/mode").asText().equals("match"))
                .map(entry -> entry.at("/resource/id").asText())
                .sorted()
                .toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "Observation?patient.identifier=n-ana;new old",
                "Observation?subject:Patient.name=bo;heavy",
                "Observation?subject.name:contains=o;heavy",
                "Observation?patient._id=ana&value-quantity=gt61||kg;new",
                "Observation?encounter.class=EMER;heavy",
                "Observation?patient=ana&encounter.class=EMER;''",
                "Observation?encounter.patient.name=ana&date=2025;old",
                "Observation?patient.name=ana&patient.identifier=n-bob;''",
                "Observation?patient._has:Encounter:patient:class=EMER;heavy",
                "Observation?value-quantity=lt100;new old",
                "Patient?_has:Observation:patient:value-quantity=gt100;bob",
                "Patient?_has:Observation:patient:code=29463-7;ana bob",
                "Patient?_has:Observation:subject:identifier=old;ana",
                "Patient?_has:Observation:patient:encounter.class=AMB;ana",
                "Patient?_has:Encounter:patient:_has:Observation:encounter:code=heavy;bob",
                "Encounter?_has:Observation:encounter:date=2025;visit-ana",
                "Observation/$lastn?patient=ana,bob&code=29463-7;heavy new",
                "Observation/$lastn?patient.identifier=n-ana&max=2;new old"
            })
    void findsMatchesAndReportsTotalOnEveryPage(String url, String expected) {
        List<String> found = ids(read(A, ALL, url));

        assertThat(String.join(" ", found)).isEqualTo(expected);
        assertThat(read(A, ALL, url + "&_count=1").bundle().get("total").asInt())
                .isEqualTo(found.size());
        assertThat(read(A, ALL, url + "&_summary=count").bundle().get("total").asInt())
                .isEqualTo(found.size());
    }

    @Test
    void chainCannotReachUnreadableType() {
        String byResults = "Patient?_has:Observation:patient:code=heavy";

        assertThatThrownBy(() -> read(A, Set.of("user/Patient.rs"), byResults)).hasMessageStartingWith("forbidden");
        assertThatThrownBy(() -> read(A, Set.of("user/Observation.rs"), "Observation?patient.name=bob"))
                .hasMessageStartingWith("forbidden");
        assertThatThrownBy(() -> read("insurer", ALL, byResults))
                .hasMessageContaining("does not have read access to the medical section");
        assertThat(ids(read(A, Set.of("user/Observation.rs", "user/Location.rs"), "Observation?subject.name=bob")))
                .isEmpty();
    }

    @Test
    void chainRevealsNoOtherPatientsToPatientToken() {
        Set<String> mixed = Set.of("user/Patient.rs", "patient/Observation.rs");
        FhirReader.Page byIndex = read(A, Set.of("patient/*.rs"), "Observation?patient.identifier=n-bob");

        assertThat(ids(read(A, mixed, "Patient?_has:Observation:patient:code=29463-7")))
                .containsExactly("ana");
        assertThat(ids(read(A, mixed, "Patient?_has:Observation:patient:identifier=heavy")))
                .isEmpty();
        assertThat(ids(byIndex)).isEmpty();
        assertThat(byIndex.cards()).containsExactly(ana);
    }

    @Test
    void auditsChainEvenWithoutMatches() {
        String none = "Patient?identifier=n-bob&_has:Condition:patient:code=1";
        FhirReader.Page found = read(A, ALL, "Patient?name=ana&_has:Observation:patient:code=old");

        assertThat(read(A, ALL, none).cards()).containsExactly(bob);
        assertThat(read(A, ALL, none).auditText()).isEqualTo("search " + none.replace(":", "%3A"));
        assertThat(read(A, ALL, "Procedure?patient.identifier=n-bob").cards()).containsExactly(bob);
        assertThat(found.cards()).containsExactly(ana);
        assertThat(found.auditText()).isEqualTo("search Patient by Observation");
    }

    @Test
    void auditsReturnedAndDecidingCardsOfChainOverManyCards() {
        CardId referenced = consortium.openCard(A, person("mum"));
        consortium.write(A, InMemoryConsortium.change(referenced, visit("mum", "IMP")));
        CardId returned = consortium.openCard(A, person("kid"));
        consortium.write(
                A, InMemoryConsortium.change(returned, InMemoryConsortium.entry("Encounter", "born", """
            "status":"finished","class":{"code":"SS"},"partOf":{"reference":"Encounter/%s"}\
            """.formatted(
                                FhirIdAndSearchIndex.globalId(referenced, "Encounter", "visit-mum")))));
        for (int i = 0; i < 100; i++) {
            CardId other = consortium.openCard(A, person("x" + i));
            consortium.write(A, InMemoryConsortium.change(other, visit("x" + i, "HH")));
        }

        FhirReader.Page page = read(A, ALL, "Encounter?part-of.class=IMP");

        assertThat(ids(page)).containsExactly("born");
        assertThat(page.cards()).containsExactlyInAnyOrder(returned, referenced);
    }

    @Test
    void mediaScopeCoversOriginalMessagesOnlyIfItNamesThem() {
        String media = """
            "status":"completed","subject":{"reference":"Patient/ana"},"content":{"title":"x"}""";
        consortium.write(
                A,
                InMemoryConsortium.change(
                        ana,
                        InMemoryConsortium.entry("Media", "photo", media),
                        InMemoryConsortium.entry(
                                "Media", "raw", media + ",\"type\":" + OriginalLinks.kind("message", "Message"))));

        for (String scope : List.of("user/Media.rs", "patient/Media.read", "user/Media.rs?status=completed")) {
            assertThat(ids(read(A, Set.of(scope), "Media?patient=ana"))).containsExactly("photo");
            assertThat(read(A, Set.of(scope), "Media?_summary=count")
                            .bundle()
                            .get("total")
                            .asInt())
                    .isEqualTo(1);
            assertThatThrownBy(() -> read(A, Set.of(scope), "Media/raw?_format=json"))
                    .hasMessageStartingWith("not-found");
        }
        assertThat(ids(read(A, Set.of("user/Media.rs?type=message"), "Media?patient=ana")))
                .containsExactly("raw");
        assertThat(ids(read(A, Set.of("user/*.rs"), "Media?patient=ana"))).containsExactly("photo", "raw");
    }

    @Test
    void warnsOfUndecidedChangesAlongChain() {
        Content.Entry allergy = InMemoryConsortium.entry("AllergyIntolerance", "a", """
            "code":{"coding":[{"code":"nuts"}]},"patient":{"reference":"Patient/ana"}""");
        consortium.deliver(consortium.member(A).sign(InMemoryConsortium.change(ana, allergy)));

        assertThat(read(A, ALL, "Patient?_has:AllergyIntolerance:patient:code=nuts")
                        .warnings())
                .extracting(SearchWarning::code)
                .containsExactly("undecided");
        assertThat(read(A, ALL, "AllergyIntolerance?patient.identifier=n-bob").warnings())
                .isEmpty();
    }
}
