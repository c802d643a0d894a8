package health.countersign.app.proof;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.console.ExitCode;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.CardId;
import health.countersign.domain.Digest;
import health.countersign.domain.EndorsedChange;
import health.countersign.ledger.LedgerConsortiumFixture;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that both verifiers check FHIR Bundles and excerpts, and print the same verdict. */
@Tag("campaign")
class PackBundleTest {
    private static final String SUMMARY = "summary.json";
    private static final String CHANGES = "changes.jsonl";
    private static final String FILE = Digest.of("scan".getBytes(UTF_8)).hex() + (" " + "0".repeat(64)).repeat(2);
    private static final String PATIENT = json("""
            {'resourceType':'Patient','id':'p','photo':[{'_data':{'extension':[
             {'url':'https://countersign.health/attachment','valueString':'4 %s'}]}}]}""").formatted(FILE);
    private static final String REQUEST = json("""
            {'resourceType':'MedicationRequest','id':'r','meta':{'security':[{'code':'R'}]},
             'subject':{'reference':'urn:uuid:p'},'medicationReference':{'reference':'Medication/a'},
             'encounter':{'reference':'Encounter/e'},'requester':{'reference':'Practitioner?identifier=urn:npi|7'},
             'dosageInstruction':[{'doseAndRate':[{'doseQuantity':{'value':2.50,'unit':'mg'}}]}]}""");

    @TempDir
    private static Path directory;

    private static IndependentVerifier independent;

    private final PackFixture fixture = new PackFixture("laptop", 11);
    private final CardId otherCard = fixture.card(PackFixture.LANE);
    private final EndorsedChange written = fixture.write(
            fixture.card,
            "Patient/p",
            PATIENT,
            "MedicationRequest/r",
            REQUEST,
            "Medication/a",
            medication("a"),
            "Medication/b",
            medication("b"));

    @BeforeAll
    static void compile() throws Exception {
        independent = IndependentVerifier.load();
    }

    @Test
    void verifiesASummaryInAPackWithLanesAndStatesItsLimits() throws Exception {
        assertThat(verify(ExitCode.OK, pack(summary(), written)))
                .contains("summary.json: valid, 4 signed entries")
                .anyMatch(line -> line.startsWith("limits of summary.json") && line.endsWith("may have been left out"));
    }

    @Test
    void namesTheEntryWhoseDoseWasChanged() throws Exception {
        assertThat(verify(ExitCode.NO, pack(summary().replace("2.50", "25.0"), written)))
                .filteredOn(line -> line.startsWith("  "))
                .containsExactly(
                        "  entry 3 (MedicationRequest/r): entry-differs, the entry differs from the signed entry"
                                + " at /dosageInstruction/0/doseAndRate/0/doseQuantity/value");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            2.50                         | 2.5                              | (MedicationRequest/r): entry-differs
            'Medication/a'               | 'Medication/b'                   | at /medicationReference/reference
            'Medication/a'               | 'Medication/z'                   | at /medicationReference/reference
            'reference':'Medication/a'   | 'display':'Aspirin'              | at /medicationReference/display
            'value':'7'                  | 'value':'8'                      | at /requester/identifier/value
            'code':'R'                   | 'code':'N'                       | at /meta/security/0/code
            'id':'r'                     | 'id':'r','doNotPerform':true     | at /doNotPerform
            c2Nhbg==                     | c2NhbQ==                         | entry 2 (Patient/p): entry-differs
            'id':'b'                     | 'id':'a'                         | entry 5 (Medication/b): entry-address
            fhir/Medication/b            | other/Medication/b               | entry 5 (Medication/b): entry-address
            'id':'b','meta':{'versionId' | 'id':'b','meta':{'source'        | entry 5 (Medication/b): entry-unsigned
            'id':'c'                     | 'id':'c','contained':[]          | entry 1 (Composition/c): entry-unsigned
            'MedicationRequest/r'}]}]    | 'MedicationRequest/gone'}]}]     | entry 1 (Composition/c): entry-reference
            'value':'clinic'             | 'value':'hospital-b'             | entry-provenance
            'resourceType':'Composition' | 'resourceType':'Basic'           | bundle-unreadable
            'unit':'mg'                  | 'unit':'mg','unit':'g'           | bundle-unreadable
            """)
    void reportsEveryOtherEditOfTheSummary(String original, String forged, String flaw) throws Exception {
        assertThat(summary()).contains(json(original));

        assertThat(verify(ExitCode.NO, excerpt(summary().replace(json(original), json(forged)), written)))
                .anyMatch(line -> line.contains(flaw));
    }

    @Test
    void rejectsAVersionThatALaterChangeReplaced() throws Exception {
        EndorsedChange later = fixture.write(fixture.card, "MedicationRequest/r", REQUEST.replace("2.50", "5"));

        assertThat(verify(ExitCode.NO, pack(summary(), written, later)))
                .anyMatch(line -> line.contains("(MedicationRequest/r): entry-outdated"));
    }

    @Test
    void acceptsAnEntryOfAnotherCardOnlyIfASignedLinkLeadsThere() throws Exception {
        String allergy = json("{'resourceType':'AllergyIntolerance','id':'x','patient':{'reference':'Patient/q'}}");
        EndorsedChange other = fixture.write(
                otherCard, "Patient/q", json("{'resourceType':'Patient'}"), "AllergyIntolerance/x", allergy);
        EndorsedChange link = fixture.write(
                fixture.card,
                "Patient/link",
                json("{'link':[{'other':{'reference':'Patient/%s'}}]}")
                        .formatted(FhirIdAndSearchIndex.globalId(otherCard, "Patient", "q")));
        String joined =
                summary(entry("AllergyIntolerance/x", versioned(allergy.replace("Patient/q", "Patient/p"), other)));
        String unrelated = summary(entry("AllergyIntolerance/x", versioned(allergy, other)));

        verify(ExitCode.OK, excerpt(joined, written, other, link));
        assertThat(verify(ExitCode.NO, excerpt(joined, written, other)))
                .anyMatch(line -> line.endsWith("at /patient/reference"));
        assertThat(verify(ExitCode.NO, excerpt(unrelated, written, other)))
                .anyMatch(line -> line.contains("entry-patient"));
    }

    @Test
    void onlyAnExcerptAndVersion5MayMaskEntries() throws Exception {
        String withoutB = summary().replace("," + entry("Medication/b", versioned(medication("b"), written)), "");

        assertThat(verify(ExitCode.OK, mask(excerpt(withoutB, written), 21, 28)))
                .contains("excerpt: valid, 1 changes", "summary.json: valid, 3 signed entries", ExcerptVerdict.LIMITS);
        assertThat(verify(ExitCode.NO, mask(excerpt(summary(), written), 21, 28)))
                .anyMatch(line -> line.contains("(Medication/b): entry-unsigned"));
        assertThat(verify(ExitCode.OK, mask(pack(withoutB, written), 21, 28).describe(true)))
                .contains("summary.json: valid, 3 signed entries");
        for (InMemoryPackEditor invalid : List.of(
                mask(pack(withoutB, written), 0, 28).describe(true),
                mask(pack(withoutB, written), 21, 28),
                mask(excerpt(withoutB, written), 22, 28),
                mask(excerpt(withoutB, written), 0, 28))) {
            assertThat(verify(ExitCode.NO, invalid)).anyMatch(line -> line.contains("content-unreadable"));
        }
    }

    @Test
    void checksTheSignaturesOfEachChangeInAnExcerpt() throws Exception {
        EndorsedChange unapproved = new EndorsedChange(written.proposal(), List.of(), List.of());
        EndorsedChange forged = new EndorsedChange(
                fixture.proposal(written.header(), LedgerConsortiumFixture.CLINIC), written.approvals(), List.of());
        Map<String, InMemoryPackEditor> packs = Map.of(
                "  change 1: quorum", excerpt(summary(), unapproved),
                "  change 1: author-signature", excerpt(summary(), forged),
                "  change 2: repeated", excerpt(summary(), written, written),
                "  change 1: consortium",
                        excerpt(summary(), written)
                                .edit(
                                        CHANGES,
                                        lines ->
                                                lines.set(0, lines.get(0).replace("\"version\":1}", "\"version\":2}"))),
                "  change 2: change-unreadable", excerpt(summary(), written).edit(CHANGES, lines -> lines.add("{}")),
                "  amendment 1: amendment",
                        excerpt(summary(), written).edit("amendments.jsonl", lines -> lines.add("{}")));

        for (Map.Entry<String, InMemoryPackEditor> pack : packs.entrySet()) {
            assertThat(verify(ExitCode.NO, pack.getValue())).anyMatch(line -> line.startsWith(pack.getKey()));
        }
    }

    @Test
    void anExcerptAndAPackWithoutBlocksFailOnlyIfACommitIsRequired() throws Exception {
        for (InMemoryPackEditor unproven : List.of(excerpt(summary(), written), pack(summary(), written))) {
            Path file = unproven.write(directory.resolve("pack.zip"));

            independent.verifyWithBoth(ExitCode.OK, file);
            assertThat(independent.requireCommitWithBoth(ExitCode.NO, file))
                    .anyMatch(line -> line.startsWith("commit proof: INVALID, 0 of "))
                    .endsWith("NOT VERIFIED");
            assertThat(CliPackVerifier.verify(file, Stream.of("--require-commit", "--json"))
                            .lines())
                    .singleElement()
                    .asString()
                    .containsPattern("\"commitProof\":\\{[^}]*\"stands\":false");
        }
    }

    @Test
    void anExcerptWithALaneIsNotAPack() throws Exception {
        verify(
                ExitCode.USAGE,
                excerpt(summary(), written).put("lanes/0.jsonl", new byte[0]).describe());
    }

    private List<String> verify(int exit, InMemoryPackEditor pack) throws Exception {
        return independent.verifyWithBoth(exit, pack.write(directory.resolve("pack.zip")));
    }

    private InMemoryPackEditor pack(String summary, EndorsedChange... changes) {
        EndorsedChange[] all =
                Stream.concat(Stream.of(fixture.opening), Stream.of(changes)).toArray(EndorsedChange[]::new);
        return fixture.pack(
                        fixture.sealed(all),
                        Stream.of(changes).map(fixture::contentOf).toArray(DisclosedContent[]::new))
                .put(SUMMARY, summary.getBytes(UTF_8))
                .describe();
    }

    private InMemoryPackEditor excerpt(String summary, EndorsedChange... changes) {
        InMemoryPackEditor files = new InMemoryPackEditor()
                .put(
                        "consortium.json",
                        CanonicalJson.bytes(fixture.members.consortium().tree()))
                .put("amendments.jsonl", new byte[0])
                .put(SUMMARY, summary.getBytes(UTF_8))
                .putLines(
                        CHANGES,
                        Stream.of(changes)
                                .map(change -> CanonicalJson.bytes(Map.of("change", change.tree(), "version", 1L)))
                                .toList());
        Stream.of(changes)
                .collect(Collectors.groupingBy(change -> change.header().card()))
                .forEach((card, ofCard) -> files.putLines(
                        PackFormat.card(card),
                        ofCard.stream()
                                .map(change -> CanonicalJson.bytes(
                                        fixture.contentOf(change).tree()))
                                .toList()));
        return files.describe();
    }

    /** Replaces a range of the first change's leaves by their hashes. */
    private InMemoryPackEditor mask(InMemoryPackEditor pack, int from, int to) {
        DisclosedContent content = fixture.contentOf(written);
        List<Object> leaves = new ArrayList<>((List<?>) content.tree().get("leaves"));
        IntStream.range(from, to)
                .forEach(index -> leaves.set(
                        index, List.of(content.leaves().get(index).hash().hex())));
        return pack.putLines(
                PackFormat.card(fixture.card),
                List.of(CanonicalJson.bytes(Map.of("change", written.id().hex(), "leaves", leaves))));
    }

    /** Returns a summary with every edit that a server may make: ids, versions, references and attachments. */
    private String summary(String... moreEntries) {
        String version = written.id().hex();
        String request = REQUEST.replace("urn:uuid:p", "Patient/p")
                .replace(json("'meta':{"), json("'meta':{'versionId':'" + version + "',"))
                .replace(json("'reference':'Encounter/e'"), json("'identifier':{'value':'e'},'type':'Encounter'"))
                .replace(
                        json("'reference':'Practitioner?identifier=urn:npi|7'"),
                        json("'identifier':{'system':'urn:npi','value':'7'},'type':'Practitioner'"));
        String provenance =
                json("{'resourceType':'Provenance','target':[{'reference':'Patient/p'}],'agent':[%s,%s,%s]}")
                        .formatted(
                                agent("author", "hospital-a"),
                                agent("verifier", "clinic"),
                                agent("verifier", "insurer"));
        Stream<String> entries = Stream.of(
                entry(
                        "Composition/c",
                        json("{'resourceType':'Composition','id':'c',"
                                + "'section':[{'entry':[{'reference':'MedicationRequest/r'}]}]}")),
                entry(
                        "Patient/p",
                        versioned(json("{'resourceType':'Patient','id':'p','photo':[{'data':'c2Nhbg=='}]}"), written)),
                entry("MedicationRequest/r", request),
                entry("Medication/a", versioned(medication("a"), written)),
                entry("Medication/b", versioned(medication("b"), written)),
                entry("Provenance/" + version, provenance));
        return Stream.concat(entries, Stream.of(moreEntries))
                .collect(Collectors.joining(",", json("{'resourceType':'Bundle','entry':["), "]}"));
    }

    private static String agent(String role, String member) {
        return json("{'type':{'coding':[{'code':'%s'}]},'who':{'identifier':{'value':'%s'}}}")
                .formatted(role, member);
    }

    private static String entry(String name, String resource) {
        return json("{'fullUrl':'https://example.org/fhir/%s','resource':%s}").formatted(name, resource);
    }

    private static String versioned(String resource, EndorsedChange change) {
        return resource.replaceFirst(
                "\"id\":\"\\w\"",
                json("$0,'meta':{'versionId':'%s'}").formatted(change.id().hex()));
    }

    private static String medication(String id) {
        return json("{'resourceType':'Medication','id':'%s','code':{'text':'Drug %s'}}")
                .formatted(id, id);
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }
}
