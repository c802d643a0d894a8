package health.countersign.consortium.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.consortium.amendment.AmendmentBuilder;
import health.countersign.consortium.founding.FounderDirectory;
import health.countersign.consortium.founding.FoundingException;
import health.countersign.consortium.founding.MemberFile;
import health.countersign.consortium.keys.LocalConsortiumCreator.FoundingResult;
import health.countersign.domain.Amendment;
import health.countersign.domain.Consortium;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.Epoch;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.PolicyParser;
import health.countersign.domain.PublicKey;
import health.countersign.domain.Section;
import health.countersign.domain.SectionAccessRules;
import health.countersign.ledger.ConsortiumFile;
import health.countersign.ledger.Ed25519;
import health.countersign.ledger.LedgerVerifier;
import health.countersign.platform.auth.LocalTokenIssuer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests consortia that are so large that only some members sign batches, and each card is shared with only some
 * members.
 */
@Tag("campaign")
class LargeConsortiumTest {
    private static final OrganizationId FIRST = id("hospital-001");
    private static final String COMMITTEE = "3 of (hospital-001, hospital-002, insurer-001, office-001, office-002)";

    private final Ed25519 ed25519 = Ed25519.preferred();

    @TempDir
    private Path directory;

    @Test
    void foundsSeventyMembersWithValidLanes() throws Exception {
        LocalConsortiumCreator founding = new LocalConsortiumCreator(directory, ed25519);
        FoundingResult result = founding.found(defaultAgreement(70));

        Consortium read = ConsortiumFile.read(founding.file(), ed25519);
        LedgerVerifier verifier = new LedgerVerifier(read, ed25519);
        assertThat(result.genesis()).hasSize(2);
        for (int lane = 0; lane < 2; lane++) {
            assertThat(verifier.verifyGenesis(result.genesis().get(lane), lane).violation())
                    .isEmpty();
        }
        assertThat(read.document().sealPolicy().text()).isEqualTo(COMMITTEE);
        assertThat(read.document().partners()).hasSize(42);
    }

    @Test
    void assignsOneMedicalPartnerAtAnySize() {
        assertThat(document(defaultAgreement(5)).partners())
                .containsOnlyKeys(ids("hospital-001", "hospital-002", "hospital-003"))
                .containsEntry(FIRST, ids("hospital-002"));
        assertThat(document(defaultAgreement(35)).partners()).hasSize(21).containsEntry(FIRST, ids("hospital-002"));
    }

    @Test
    void assignsOnePartnerPerRoleEvenlyWithoutSharingTerm() {
        Map<OrganizationId, List<OrganizationId>> partners =
                DefaultCardPartySelector.defaults(document(defaultAgreement(35).withSharing(Optional.empty())));

        assertThat(partners.get(FIRST)).isEqualTo(ids("hospital-002", "insurer-001", "office-001"));
        assertThat(partners.get(id("hospital-021"))).isEqualTo(ids("hospital-001", "insurer-007", "office-007"));
        assertThat(partners.values().stream()
                        .flatMap(List::stream)
                        .collect(Collectors.groupingBy(id -> id, Collectors.counting())))
                .hasSize(35)
                .allSatisfy(
                        (id, times) -> assertThat(times).isEqualTo(id.value().startsWith("hospital") ? 1 : 3));
    }

    @Test
    void assignsEnoughPartnersForCustomPolicy() {
        FoundingTerms defaults = defaultAgreement(35);
        SectionAccessRules identity = defaults.sections().get(Section.IDENTITY);
        SectionAccessRules strict = new SectionAccessRules(
                identity.writers(), identity.readers(), PolicyParser.parse("all(insurer-005, 2 of (role:medical))"));
        FoundingTerms custom = new FoundingTerms(
                        "own",
                        defaults.founders(),
                        Map.of(Section.IDENTITY, strict),
                        defaults.sealPolicy(),
                        1,
                        "embedded")
                .withSharing(defaults.sharing());

        assertThat(document(custom).partners().get(FIRST))
                .isEqualTo(ids("hospital-002", "hospital-003", "insurer-005"));
    }

    @Test
    void assignsNoPartnersWithoutSharingTermOrOnRequest() {
        assertThat(document(defaultAgreement(33).withSharing(Optional.empty())).partners())
                .isEmpty();
        assertThat(defaultAgreement(32).sealPolicy().text()).startsWith("17 of (");
        assertThat(document(withPartners(defaultAgreement(33), Map.of())).partners())
                .isEmpty();
    }

    @Test
    void rejectsUnusablePartnerLists() {
        Map.of(
                        ids("office-001"), "hospital-001 would be unable to create cards",
                        ids(), "hospital-001 would be unable to create cards",
                        ids("hospital-002", "nobody"), "nobody is not a consortium member",
                        ids("hospital-001", "hospital-002"), "among its own partner organizations")
                .forEach((partners, message) -> {
                    FoundingTerms agreement = agreementWithPartners(5);
                    Map<OrganizationId, List<OrganizationId>> lists =
                            new HashMap<>(agreement.partners().orElseThrow());
                    lists.put(FIRST, partners);
                    assertThatThrownBy(() -> document(withPartners(agreement, lists)))
                            .hasMessageContaining(message);
                });
    }

    @Test
    void rejectsTooManySignersAndSuggestsCommittee() {
        FoundingTerms defaults = defaultAgreement(33);
        FoundingTerms all = new FoundingTerms(
                "all",
                defaults.founders(),
                defaults.sections(),
                FoundingTerms.majority(defaults.founders().stream()
                        .map(PlannedFoundingMember::id)
                        .toList()),
                1,
                "embedded");

        assertThatThrownBy(() -> document(all))
                .hasMessageContainingAll("33 organizations that sign batches", "the limit is 32", COMMITTEE);
    }

    @Test
    void rejectsOversizedDocumentAndReportsHowManyMembersFit() {
        List<PlannedFoundingMember> founders = founders(20).stream()
                .map(each -> new PlannedFoundingMember(each.id(), "n".repeat(8_000), each.roles()))
                .toList();

        assertThatThrownBy(() -> document(FoundingTerms.withDefaults("wordy", founders, "embedded")))
                .hasMessageContainingAll("KiB, which exceeds the limit of", "about 18 of these 20 members fit");
        assertThat(amended(FoundingTerms.withDefaults("wordy", founders.subList(2, 20), "embedded"))
                        .version())
                .isEqualTo(2);
    }

    @Test
    void switchesToCommitteeOfExistingMembersWhenThirtyThirdJoins() throws IOException {
        AmendmentBuilder builder = new AmendmentBuilder(amended(defaultAgreement(32)));
        builder.add(newcomer());

        assertThat(builder.build().document().sealPolicy().text())
                .isEqualTo("3 of (hospital-001, hospital-002, insurer-001, insurer-002, office-001)");
    }

    @Test
    void newProviderGetsAPartnerUnderASharingTermUnlessItsListIsStated() throws IOException {
        OrganizationId hospice = new OrganizationId("a-hospice");
        AmendmentBuilder builder = new AmendmentBuilder(amended(defaultAgreement(10)));
        builder.add(newcomer());

        assertThat(builder.build().document().partners().get(hospice))
                .containsExactly(new OrganizationId("hospital-001"));
        builder.partners(hospice, List.of(new OrganizationId("office-001")));
        assertThatThrownBy(builder::build).hasMessageContaining("a-hospice would be unable to create cards");
    }

    @Test
    void amendmentKeepsSignersAndPartnersAndRequiresPartnersForNewMember() throws IOException {
        FoundingTerms many = agreementWithPartners(130).withSharing(Optional.empty());
        Epoch epoch = amended(many);
        AmendmentBuilder builder = new AmendmentBuilder(epoch);
        builder.add(newcomer());

        assertThatThrownBy(builder::build)
                .isInstanceOf(FoundingException.class)
                .hasMessageContainingAll("a-hospice would be unable to create cards", "--partners");
        builder.useDefaultPartners();
        ConsortiumDocument next = builder.build().document();
        assertThat(next.sealPolicy()).isEqualTo(many.sealPolicy());
        assertThat(next.partners())
                .hasSize(79)
                .containsAllEntriesOf(epoch.document().partners());
    }

    private MemberFile newcomer() throws IOException {
        Map<String, Object> keySet = LocalTokenIssuer.loadOrCreate(
                        directory.resolve("tokens.key"), "hospice", InstantSource.system())
                .keySet();
        PlannedFoundingMember founder = PlannedFoundingMember.of("a-hospice", "Hospice", "medical");
        Path file = new FounderDirectory(directory, ed25519)
                .prepare(founder, URI.create("https://hospice.example"), directory.resolve("offline"), () -> keySet);
        return MemberFile.read(file, ed25519);
    }

    private Epoch amended(FoundingTerms agreement) {
        Epoch first = Epoch.first(document(agreement));
        Amendment amendment = new AmendmentBuilder(first).build();
        return first.next(amendment);
    }

    private static FoundingTerms defaultAgreement(int members) {
        return FoundingTerms.withDefaults("many", founders(members), "embedded");
    }

    private FoundingTerms agreementWithPartners(int members) {
        FoundingTerms defaults = defaultAgreement(members);
        return withPartners(defaults, DefaultCardPartySelector.defaults(document(defaults)));
    }

    /** Returns founders of which a fifth are billing offices, a fifth are insurers, and the rest are hospitals. */
    private static List<PlannedFoundingMember> founders(int members) {
        int fifth = members / 5;
        return Stream.of(
                        numbered("hospital", "medical", members - 2 * fifth),
                        numbered("office", "billing", fifth),
                        numbered("insurer", "insurance", fifth))
                .flatMap(List::stream)
                .toList();
    }

    private static List<PlannedFoundingMember> numbered(String name, String role, int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(n ->
                        PlannedFoundingMember.of(String.format(Locale.ROOT, "%s-%03d", name, n), name + " " + n, role))
                .toList();
    }

    private ConsortiumDocument document(FoundingTerms agreement) {
        return agreement.document(
                agreement.founders().stream().map(this::member).toList());
    }

    private Organization member(PlannedFoundingMember founder) {
        List<PublicKey> keys = new ArrayList<>();
        for (int use = 0; use < 3; use++) {
            keys.add(ed25519.signingKey(Ed25519.newSeed()).publicKey());
        }
        PublicKey wrapping = PrivateWrappingKey.of(Ed25519.newSeed()).publicKey();
        return new Organization(
                founder.id(),
                founder.name(),
                founder.roles(),
                new Organization.Keys(keys.get(0), keys.get(1), keys.get(2), wrapping));
    }

    private static OrganizationId id(String id) {
        return new OrganizationId(id);
    }

    private static List<OrganizationId> ids(String... ids) {
        return Stream.of(ids).map(OrganizationId::new).toList();
    }

    private static FoundingTerms withPartners(FoundingTerms a, Map<OrganizationId, List<OrganizationId>> partners) {
        return new FoundingTerms(
                a.id(),
                a.founders(),
                a.sections(),
                a.sealPolicy(),
                a.lanes(),
                a.ledger(),
                Optional.of(partners),
                Map.of(),
                a.sharing());
    }
}
