package health.countersign.app.command;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.console.ExitCode;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.FeaturelessDirectory;
import health.countersign.consortium.amendment.AmendmentBuilder;
import health.countersign.consortium.amendment.AmendmentFile;
import health.countersign.consortium.amendment.ConsortiumHistory;
import health.countersign.consortium.amendment.RecoverySigningGuard;
import health.countersign.consortium.keys.KeyDirectory;
import health.countersign.domain.Amendment;
import health.countersign.domain.Batch;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.Consortium;
import health.countersign.domain.Epoch;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.ProtocolFeature;
import health.countersign.ledger.ConsortiumFile;
import health.countersign.ledger.Ed25519;
import health.countersign.ledger.LaneTransactionBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands that amend a consortium, in a directory created by {@code consortium init}. */
@Tag("campaign")
class AmendingTest {
    private static final OrganizationId CLINIC = new OrganizationId("clinic");

    @TempDir
    private Path root;

    private Consortium founded;

    @AutoClose
    private FakeMemberService service;

    @BeforeEach
    void initConsortium() throws IOException {
        run("consortium init @data --lanes 4 --services https://{organization}.example")
                .is(ExitCode.OK);
        serve(ConsortiumFile.read(root.resolve("data/consortium.json"), Ed25519.preferred()));
    }

    private void serve(Consortium consortium) throws IOException {
        founded = consortium;
        service = new FakeMemberService(founded);
        try (Stream<Path> all = Files.walk(root.resolve("data/organizations"))) {
            for (Path file :
                    all.filter(each -> each.toString().endsWith(".yaml")).toList()) {
                int port = file.endsWith("clinic/validator.yaml") ? service.port() : 0;
                Files.writeString(
                        file, Files.readString(file).replaceFirst("(management:\\s+port: )\\d+", "$1" + port));
            }
        }
    }

    @Test
    void newConsortiumHasAllFeaturesAndIsAmendedByAMajority() {
        assertThat(service.epoch().features()).isEqualTo(ProtocolFeature.supportedNames());
        enactAmendment();
        assertThat(service.epoch().version()).isEqualTo(2);
        assertThat(service.epoch().missingFeatures()).isEmpty();
    }

    @Test
    void firstAmendmentMustComeFirstAndNeedsAllSignatures() throws IOException {
        refoundWithoutFeatures();
        assertStatusShows("Protocol features that are not enabled: admission, attachments, ");
        for (String change : List.of(
                "--new-keys",
                "--seal any(role:medical)",
                "--policy medical=all(role:medical)",
                "--usual-partners",
                "--kafka-cluster=AAAAAAAAAAAAAAAAAAAAAA --kafka k1:9092")) {
            as("clinic", "amend " + change).is(ExitCode.USAGE, "first amendment cannot include changes");
        }
        assertThat(root.resolve("data/organizations/clinic/keys/later.key")).doesNotExist();
        String fingerprint = as("clinic", "amend")
                .is(ExitCode.OK, "their keys, and all permissions and policies are unchanged")
                .fingerprint();
        Path draft = root.resolve("data/amendment.json");
        String unsigned = Files.readString(draft);

        as("insurer", "agree").is(ExitCode.NO, "no amendment is waiting");
        as("clinic", "agree @data/amendment.json")
                .is(ExitCode.NO, "No member has signed", "--fingerprint " + fingerprint);
        as("clinic", "agree @data/amendment.json --fingerprint " + "0".repeat(64))
                .is(ExitCode.NO, "the fingerprint does not match the amendment");
        assertThat(draft).hasContent(unsigned);
        as("clinic", "agree @data/amendment.json --fingerprint " + fingerprint)
                .is(ExitCode.OK, "Missing: billing-office, hospital-a, hospital-b, insurer");
        as("insurer", "agree").is(ExitCode.NO, "Signed by clinic", fingerprint);
    }

    @Test
    void refusesToSignFeaturesThatAProgramDoesNotSupport() throws IOException {
        refoundWithoutFeatures();
        String agree = "agree @data/amendment.json --fingerprint "
                + as("clinic", "amend").fingerprint();

        service.overrides.put("/version", "");
        as("clinic", agree).is(ExitCode.NO, "validator.yaml", "Upgrade that program");
        as("insurer", agree + " --program http://127.0.0.1:" + service.port()).is(ExitCode.NO, "Upgrade that program");
        as("insurer", agree + " --program nowhere").is(ExitCode.USAGE, "is not a valid HTTP or HTTPS URL");
    }

    @Test
    void amendmentThatTakesEffectDuringTheLookupIsReportedAsInEffect() {
        enactAmendment();
        String fingerprint = service.epoch().amendments().get(0).fingerprint().hex();
        service.nextResponses.put("/v1/consortium/amendments", CanonicalJson.text(Map.of("amendments", List.of())));

        as("insurer", "agree --fingerprint " + fingerprint).is(ExitCode.OK, "already in effect");
    }

    @Test
    void rejectsUnsignedAmendmentFromService() {
        Amendment unsigned = new AmendmentBuilder(Epoch.first(founded)).build();
        service.overrides.put(
                "/v1/consortium/amendments", CanonicalJson.text(Map.of("amendments", List.of(unsigned.tree()))));

        as("clinic", "amend --remove insurer").is(ExitCode.NO, "failed verification");
        as("clinic", "status").is(ExitCode.NO, "failed verification");
    }

    @Test
    void rejectsInvalidAmendmentWhenDrafting() {

        as("clinic", "amend").is(ExitCode.USAGE, "would change nothing");
        as("clinic", "amend --remove nobody").is(ExitCode.USAGE, "nobody is not a member");
        as("clinic", "amend --remove insurer").is(ExitCode.USAGE, "cannot be satisfied", "in the same amendment");
        as("clinic", "amend --policy dental=any(role:medical)").is(ExitCode.USAGE, "'dental' is not one of");
        as("clinic", "amend --seal any(").is(ExitCode.USAGE);
        as("clinic", "amend --readers medical=billing")
                .is(ExitCode.USAGE, "every role with write access to a section must also have read access to it");
        as("clinic", "amend --new-keys --offline @elsewhere").is(ExitCode.USAGE, "is not in", "--lost-keys");
        as("clinic", "amend --remove clinic --out @data/consortium.json")
                .is(ExitCode.USAGE, "is not an amendment file");
        as("clinic", "amend --remove insurer --policy billing=any(role:medical) --readers medical=medical,billing")
                .is(
                        ExitCode.OK,
                        "insurer leaves",
                        "signed by 3 of (billing-office, clinic, hospital-a, hospital-b), instead of",
                        "Members that gain read access to section medical on their cards: billing-office");
    }

    @Test
    void partnersCanBeAssignedKeptAndRemoved() {
        as("clinic", "amend --partners clinic=hospital-a")
                .is(ExitCode.USAGE, "hospital-a, hospital-b would be unable to create cards");
        as("clinic", "amend --usual-partners --partners insurer=clinic")
                .is(
                        ExitCode.USAGE,
                        "insurer must not have a partner list, because it cannot create cards. Creating a"
                                + " card requires write access");
        as("clinic", "amend --usual-partners --no-partners").is(ExitCode.USAGE, "cannot be used with");

        String fingerprint = as("clinic", "amend --usual-partners --partners clinic=hospital-b,hospital-a")
                .is(
                        ExitCode.OK,
                        "clinic shares new cards with hospital-a, hospital-b"
                                + " (this member and its partners cannot write and approve changes to these sections:"
                                + " billing, ",
                        "hospital-a shares new cards with billing-office, hospital-b, insurer, instead of all members")
                .fingerprint();
        agree("@data/amendment.json", fingerprint, "clinic", "insurer", "hospital-a");

        assertThat(as("clinic", "amend --policy medical=all(role:medical)")
                        .is(ExitCode.OK)
                        .text())
                .doesNotContain("partner", "shares");
        as("clinic", "amend --remove hospital-a").is(ExitCode.OK, "clinic shares new cards with hospital-b (");
        as("clinic", "amend --remove hospital-b").is(ExitCode.USAGE, "hospital-a would be unable to create cards");
        as("clinic", "amend --no-partners")
                .is(
                        ExitCode.OK,
                        "All partner lists (the organizations with which each member shares new cards) are removed");
    }

    @Test
    void keyRotationLeavesNewFeaturesDisabledUntilASeparateAmendment() throws IOException {
        refoundWithoutFeatures();
        List<String> released = List.of("attachments", "consent", "erasure", "groups", "handover", "numbers");
        Epoch first = Epoch.first(founded);
        Amendment earlier = new Amendment(
                new AmendmentBuilder(first).build().document(), first.chain(), released, List.of(), List.of());
        new AmendmentFile(new ConsortiumHistory(founded, first), earlier, Optional.empty())
                .write(root.resolve("earlier.json"), Ed25519.preferred());
        String[] all = {"clinic", "billing-office", "hospital-a", "hospital-b", "insurer"};
        agree("@earlier.json", earlier.fingerprint().hex(), all);
        service.overrides.put("/version", CanonicalJson.text(Map.of("forms", released)));

        agree(
                "@data/amendment.json",
                as("clinic", "amend --new-keys").fingerprint(),
                "clinic",
                "insurer",
                "hospital-a");

        assertThat(service.epoch().version()).isEqualTo(3);
        assertThat(service.epoch().features()).isEqualTo(released);
        String missing = "admission, authorization, checks, compression, confidential-claims, directory,"
                + " large-claims, relationships, relocation, restrictions, roles";
        assertStatusShows("Protocol features that are not enabled: " + missing);
        as("clinic", "amend --withheld-entries hide").is(ExitCode.USAGE, "enabled the protocol feature 'restrictions'");
        String enabling = as("clinic", "amend")
                .is(ExitCode.OK, "new protocol features: " + missing)
                .fingerprint();
        as("clinic", "agree @data/amendment.json --fingerprint " + enabling).is(ExitCode.NO, "Upgrade that program");
    }

    @Test
    void hidingWithheldEntriesIsShownKeptAndReversed() {
        as("clinic", "amend --withheld-entries maybe").is(ExitCode.USAGE, "'maybe' is not one of");
        as("clinic", "amend --withheld-entries announce").is(ExitCode.USAGE, "would change nothing");
        String hiding = as("clinic", "amend --withheld-entries hide").fingerprint();
        as("insurer", "agree @data/amendment.json").is(ExitCode.NO, "New rule: Users are not told");
        agree("@data/amendment.json", hiding, "clinic", "insurer", "hospital-a");

        String rotation = as("clinic", "amend --new-keys").fingerprint();
        agree("@data/amendment.json", rotation, "clinic", "insurer", "hospital-a");
        assertThat(service.epoch().version()).isEqualTo(3);
        assertThat(service.epoch().announcesWithheldEntries()).isFalse();

        String announcing = as("clinic", "amend --withheld-entries announce")
                .is(ExitCode.OK, "New rule: Users are told")
                .fingerprint();
        agree("@data/amendment.json", announcing, "clinic", "insurer", "hospital-a");
        assertThat(service.epoch().announcesWithheldEntries()).isTrue();
        assertStatusShows("Users are told when restricted entries are withheld");
    }

    @Test
    void moveOfKafkaIsSignedInAFileAndPublishedOnlyWhenItIsAgreed() {
        String amend = "amend --kafka-cluster next --kafka k1.example:9092,k2.example:9092";
        String move = "move-kafka @data/amendment.json";
        as("clinic", "amend --withheld-entries hide").is(ExitCode.OK);
        as("clinic", move).is(ExitCode.USAGE, "does not move the consortium");
        as("clinic", "amend --kafka-cluster next").is(ExitCode.USAGE, "both --kafka-cluster and --kafka");
        as("clinic", "amend --kafka-cluster next --kafka k1.example").is(ExitCode.USAGE, "host:port");
        String fingerprint = as("clinic", amend)
                .is(ExitCode.OK, "moves to the Kafka cluster next at k1.example:9092,k2.example:9092")
                .fingerprint();

        agree("@data/amendment.json", fingerprint, "clinic", "insurer");
        as("clinic", move).is(ExitCode.NO, "have not agreed to this move yet", "Signed by clinic, insurer");
        as("hospital-a", "agree @data/amendment.json --fingerprint " + fingerprint)
                .is(ExitCode.OK, "consortium move-kafka");
        assertThat(service.epoch().version()).isEqualTo(1);

        service.overrides.put("/v1/consortium/epochs", "{\"lanes\": [{\"version\": 2}, {\"version\": 1}]}");
        as("clinic", move + " --wait 0").is(ExitCode.NOT_YET, "not in effect yet");
        assertStatusShows("The Kafka cluster is next at k1.example:9092,k2.example:9092");
    }

    @Test
    void openFailsWithoutLedger() {
        String nowhere = "http://127.0.0.1:" + service.port();
        founded.lanes().forEach(lane -> service.overrides.put("/api/v1/transactions/" + lane, "no ledger"));

        run("consortium open @data --ledger " + nowhere)
                .is(
                        ExitCode.UNREACHABLE,
                        "cannot write the first transaction of each lane to the ledger at " + nowhere);
    }

    @Test
    void openDistinguishesMissingFromCorruptGenesis() throws IOException {
        String open = "consortium open @other --ledger http://127.0.0.1:" + service.port();
        run(open).is(ExitCode.UNREACHABLE, "finish founding it");

        Files.writeString(Files.createDirectory(root.resolve("other")).resolve("genesis.json"), "{}");
        run(open).is(ExitCode.UNREACHABLE, "are corrupt");
    }

    @Test
    void initDistinguishesMissingFromMalformedChainFile() throws IOException {
        String init = "consortium init @other --chain @chain.json";
        run(init).is(ExitCode.USAGE, "chain.json does not exist");

        Files.writeString(root.resolve("chain.json"), "{}");
        run(init).is(ExitCode.USAGE, "chain.json is not a valid Tendermint genesis.json file");
    }

    @Test
    void firstDraftCanBeSignedAfterGeneratingKeysAgain() throws IOException {
        String fingerprint = as("clinic", "amend --new-keys --out @one.json")
                .is(ExitCode.OK, "clinic gets new keys; its service is at https://clinic.example")
                .fingerprint();
        assertThat(as("clinic", "amend --new-keys --out @two.json").fingerprint())
                .isNotEqualTo(fingerprint);

        agree("@one.json", fingerprint, "clinic", "insurer", "hospital-a");

        Organization.Keys keys =
                service.epoch().document().organization(CLINIC).orElseThrow().keys();
        KeyDirectory directory = new KeyDirectory(root.resolve("data/organizations/clinic/keys"), Ed25519.preferred());
        assertThat(service.epoch().version()).isEqualTo(2);
        assertThat(directory.ring().of(keys)).isPresent();
        as("hospital-b", "agree @one.json --fingerprint " + fingerprint).is(ExitCode.OK, "already in effect");
        as("hospital-b", "agree @two.json").is(ExitCode.NO, "draft the amendment again");
    }

    @Test
    void keysGeneratedByImpostorAreFlaggedAndNotSigned() {
        String fingerprint =
                as("clinic", "amend --lost-keys --offline @elsewhere").fingerprint();
        String agree = "agree @data/amendment.json --fingerprint " + fingerprint;

        as("clinic", agree).is(ExitCode.USAGE, "do not sign the amendment unless you created that key");
        as("clinic", agree + " --offline @elsewhere").is(ExitCode.OK, "signed, but only with your new recovery key");
        agree("@data/amendment.json", fingerprint, "insurer", "hospital-a", "hospital-b");
        as("billing-office", "agree")
                .is(ExitCode.NO, "Signed without the old recovery key: clinic", "Missing: billing-office");
        assertThat(service.epoch().version()).isEqualTo(1);
    }

    @Test
    void newMemberSignsLocallyAndAcceptsOnlySignedAddresses() throws IOException {
        run("consortium prepare @new --id hospice --name Hospice --role medical --url https://hospice.example");
        String fingerprint =
                as("clinic", "amend --add @new/hospice.member.json").fingerprint();
        String draft = Files.readString(root.resolve("data/amendment.json"));
        Files.writeString(root.resolve("changed.json"), draft.replace("insurer.example", "evil.example"));

        run("consortium join @new @changed.json").is(ExitCode.USAGE, "lack a valid member signature");
        run("consortium join @new @data/amendment.json").is(ExitCode.NO, "hospice joins", "at https://insurer.example");
        assertThat(root.resolve("new/consortium.json")).doesNotExist();
        run("consortium join @new @data/amendment.json --fingerprint " + fingerprint)
                .is(ExitCode.OK);
        agree("@new/amendment.json", fingerprint, "clinic", "insurer", "hospital-a");

        assertThat(service.epoch().document().sealPolicy().text())
                .startsWith("4 of (")
                .contains("hospice");
        assertThat(root.resolve("new/consortium.json")).hasSameBinaryContentAs(root.resolve("data/consortium.json"));
        assertThat(root.resolve("new/organizations/hospice/medical.yaml"))
                .content()
                .contains("clinic: https://clinic.example");
        assertThat(root.resolve("new/organizations/hospice/jwks-insurer-service.json"))
                .hasSameBinaryContentAs(root.resolve("data/organizations/clinic/jwks-insurer-service.json"));
    }

    @Test
    void offlineKeysSealOnlyTheEpochOfAValidAmendment() {
        enactAmendment();
        Epoch before = Epoch.first(founded);
        Amendment agreed = service.epoch().amendment().orElseThrow();
        AmendmentFile file = new AmendmentFile(new ConsortiumHistory(founded, before), agreed, Optional.empty());
        Function<Optional<Amendment>, String> draft = carried -> new LaneTransactionBuilder(before.document())
                .draft(
                        founded.lanes().get(0),
                        new Batch(
                                before.document().version(),
                                0,
                                1,
                                founded.lanes().get(0),
                                1,
                                List.of(),
                                List.of(),
                                List.of(),
                                carried))
                .text();
        BiPredicate<Integer, String> sealed =
                (lane, text) -> RecoverySigningGuard.parse(file, lane, text, Ed25519.preferred())
                        .isPresent();

        assertThat(sealed.test(0, draft.apply(Optional.of(agreed)))).isTrue();
        assertThat(sealed.test(1, draft.apply(Optional.of(agreed)))).isFalse();
        assertThat(List.of(
                        draft.apply(Optional.of(agreed.withSignatures(List.of()))),
                        draft.apply(Optional.empty()),
                        "{}"))
                .noneMatch(text -> sealed.test(0, text));
    }

    @Test
    void statusShowsSilentMembersPendingChangesAndCertificateExpiry() {
        service.overrides.put("/v1/consortium/status", """
                {"organization": "clinic", "at": 864000000, "pending": [],
                 "members": [{"id": "clinic", "lastHeard": 863995000}, {"id": "insurer", "silentSince": 604800000}],
                 "waiting": [{"section": "billing", "awaiting": ["insurer"], "changes": 7, "since": 604800000}],
                 "certificates": [{"use": "kafka", "subject": "CN=clinic", "ends": 1728000000}]}""");

        run("status --dir @data --as clinic --url http://127.0.0.1:" + service.port())
                .is(
                        ExitCode.NO,
                        "last seen 5 seconds ago",
                        "SILENT since 1970-01-08T00:00:00Z, for 3 days",
                        "7 changes in section billing, waiting for insurer",
                        "CN=clinic ends 1970-01-21T00:00:00Z, in 10 days");
    }

    @Test
    void statusShowsAnUnavailableKeyService() {
        String command = "status --dir @data --as clinic --url http://127.0.0.1:" + service.port();
        String status = """
                {"pending": [], "members": [], "waiting": [], "certificates": [], "outages": [%s]}""";
        service.overrides.put("/v1/consortium/status", status.formatted(""));
        assertThat(run(command).ok().text()).doesNotContain("Outages");

        service.overrides.put("/v1/consortium/status", status.formatted("\"The key service is unavailable.\""));
        run(command).is(ExitCode.NO, "Outages", "The key service is unavailable.");
    }

    @Test
    void destroysOnlyReplacedKeysThatAreNoLongerNeeded() throws IOException {
        String destroy = "keys destroy-replaced --dir @data --as clinic --url http://127.0.0.1:" + service.port();
        KeyDirectory directory = new KeyDirectory(root.resolve("data/organizations/clinic/keys"), Ed25519.preferred());
        String fingerprint = as("clinic", "amend --new-keys --out @one.json").fingerprint();
        run(destroy + " --yes").is(ExitCode.OK, "no replaced wrapping key");
        agree("@one.json", fingerprint, "clinic", "insurer", "hospital-a");
        String waiting = as("clinic", "amend --new-keys --out @two.json").fingerprint();
        var before = directory.wrappingKeys();

        stubStatus("clinic", 1, 2_000);
        run(destroy + " --yes").is(ExitCode.NO, "needed until consortium version 2 is in effect on all lanes");
        stubStatus("clinic", 2, 900);
        run(destroy + " --yes").is(ExitCode.NO, "changes that use them are still pending");
        stubStatus("insurer", 2, 2_000);
        run(destroy + " --yes").is(ExitCode.USAGE, "does not belong to clinic");
        stubStatus("clinic", 2, 2_000);
        run(destroy)
                .is(ExitCode.NO, "can no longer read old proposals", "Back up your database", "destroy-replaced --yes");
        assertThat(directory.wrappingKeys()).hasSize(3).isEqualTo(before);
        run(destroy + " --yes").is(ExitCode.OK, "destroyed 1 replaced wrapping key", "restart your service");

        assertThat(directory.wrappingKeys()).isEqualTo(before.subList(0, 2));
        service.overrides.clear();
        agree("@two.json", waiting, "clinic", "insurer", "hospital-a");
        as("clinic", "amend --new-keys --out @three.json").is(ExitCode.OK);
        assertThat(directory.wrappingKeys()).hasSize(3).doesNotContain(before.get(2));
    }

    private void assertStatusShows(String line) {
        service.overrides.put("/v1/consortium/status", """
                {"amendable": true, "pending": [], "lanes": [], "members": []}
                """);
        as("clinic", "status").is(ExitCode.OK, line);
        service.overrides.remove("/v1/consortium/status");
    }

    /**
     * Stubs the response to {@code GET /v1/consortium/status}. The response reports that the clinic's current keys took
     * effect at timestamp 1000.
     */
    private void stubStatus(String organization, int laneVersion, int oldestUndecided) {
        service.overrides.put("/v1/consortium/status", """
                {"organization": "%s", "lanes": [{"version": 2}, {"version": %d}], "waiting": [{"since": %d}],
                 "members": [{"id": "clinic", "keysSince": 1000}]}
                """.formatted(organization, laneVersion, oldestUndecided));
    }

    /** Replaces the consortium with one that has no protocol features, as earlier releases founded it. */
    private void refoundWithoutFeatures() throws IOException {
        service.close();
        serve(FeaturelessDirectory.refound(new ConsortiumDirectoryLayout(root.resolve("data"))));
    }

    private void enactAmendment() {
        agree(
                "@data/amendment.json",
                as("clinic", "amend --policy medical=all(role:medical)").fingerprint(),
                "clinic",
                "insurer",
                "hospital-a");
    }

    private void agree(String file, String fingerprint, String... members) {
        Stream.of(members)
                .forEach(id -> as(id, "agree %s --fingerprint %s".formatted(file, fingerprint))
                        .is(ExitCode.OK));
    }

    private CommandResult as(String id, String command) {
        return run(
                "consortium %s --dir @data --as %s --url http://127.0.0.1:%d".formatted(command, id, service.port()));
    }

    /** Runs a command. An argument that starts with {@code @} is a path in this test's directory. */
    private CommandResult run(String command) {
        return CommandResult.runAt(root, command);
    }
}
