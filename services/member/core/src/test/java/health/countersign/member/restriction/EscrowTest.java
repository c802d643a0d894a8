package health.countersign.member.restriction;

import static health.countersign.member.InMemoryConsortium.NOW;
import static health.countersign.member.InMemoryConsortium.observation;
import static health.countersign.member.restriction.RestrictionFixtures.exclusion;
import static health.countersign.member.restriction.RestrictionFixtures.labeled;
import static health.countersign.member.restriction.RestrictionFixtures.naming;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Confidentiality;
import health.countersign.domain.Digest;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.ReviewResponse;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.card.PeerAttachmentAccessPolicy;
import health.countersign.member.repeat.AttachmentTexts;
import health.countersign.member.repeat.LabelInheritance;
import health.countersign.member.repeat.ProposedEntry;
import health.countersign.member.submit.Submission;
import health.countersign.platform.auth.Caller;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.ChangeContentEraser;
import health.countersign.store.content.AttachmentReference;
import health.countersign.store.content.Content;
import health.countersign.store.entry.AttachmentTable;
import health.countersign.store.entry.EscrowTable;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import health.countersign.store.entry.FileDeletionCandidateTable;
import health.countersign.store.entry.MissingDataRepository;
import health.countersign.store.entry.MissingDataRepository.Counts;
import health.countersign.store.proposal.OrganizationLastActivityTable;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests who stores escrow copies, how an author recovers from them, and how a remaining loss is reported. */
@Tag("campaign")
class EscrowTest extends RestrictionTestBase {
    private static final Content.Entry NOTE = labeled("R", observation("note", "final"));
    private static final Digest FILE = Digest.of(new byte[] {1});
    private static final Content.Entry SCAN = InMemoryConsortium.entry("DocumentReference", "scan", """
            "status":"current","subject":{"reference":"Patient/p1"},"content":[{"attachment":{%s}}]
            """.formatted(
                    new AttachmentReference(1, FILE, FILE, Bytes.random(32)).field("data")));

    private final List<ProposalSubmitted> ledger = new ArrayList<>();

    @Test
    void authorRecoversRestrictedEntryAfterRotatingItsKeys() throws Exception {
        openCard(A, B, INSURER);
        ProposalSubmitted restricted = commit(update(A, NOTE));
        ProposalSubmitted shared = commit(update(A, observation("shared", "final")));
        Organization rotated = consortium.rotateKeys(A);
        consortium.amend(members -> Stream.concat(members, Stream.of(rotated)));

        consortium.loseDatabase(A, ledger);
        exchangeKeys();

        assertThat(member(A).names(card)).contains(NOTE.name(), "Observation/shared");
        assertThat(missing(A, NOW)).isEqualTo(new Counts(0, 0, 0, 0, 0));
        assertThat(holders(restricted)).containsExactly(B);
        assertThat(holders(shared)).isEmpty();
        assertThat(canDecrypt(B, restricted)).isFalse();
    }

    @Test
    void formerPartyStillReturnsItsCopy() throws Exception {
        openCard(A, B);
        commit(update(A, NOTE));
        commit(handover(A, true, A, CLINIC));
        exchangeKeys();

        consortium.loseDatabase(A, ledger);
        exchangeKeys();

        assertThat(member(A).names(card)).contains(NOTE.name());
    }

    @Test
    void formerPartyRecoversWhatItHadButNothingLater() throws Exception {
        openCard(A, B);
        commit(update(A, NOTE));
        commit(update(A, SCAN));
        commit(update(A, naming("active", B, "R")));
        commit(update(A, labeled("R", observation("named", "final"))));
        commit(handover(A, true, B, CLINIC));
        ProposalSubmitted later = consortium.proposeAndCommit(B, update(B, observation("later", "final")));
        ledger.add(later);

        consortium.loseDatabase(A, ledger);
        exchangeKeys();

        assertThat(member(A).names(card)).contains(NOTE.name(), SCAN.name(), "Observation/named");
        assertThat(missing(A, NOW).changes()).isZero();
        assertThat(fetchers(B)).contains(A);
        assertThat(canDecrypt(A, later)).isFalse();
    }

    @Test
    void formerPartyGetsNoKeyThroughARoleThatItGainsLater() throws Exception {
        openCard(A, B, INSURER);
        ProposalSubmitted earlier = commit(update(A, observation("earlier", "final")));
        commit(handover(A, false, A, B));
        ProposalSubmitted later = commit(update(A, observation("later", "final")));
        Organization medical =
                member(A).self().document().organization(new OrganizationId(A)).orElseThrow();
        consortium.amend(members -> members.map(each -> each.id().value().equals(INSURER)
                ? new Organization(
                        each.id(),
                        each.name(),
                        Stream.concat(each.roles().stream(), medical.roles().stream())
                                .collect(Collectors.toSet()),
                        each.keys())
                : each));

        consortium.loseDatabase(INSURER, ledger);
        exchangeKeys();

        assertThat(canDecrypt(INSURER, later)).isFalse();
        assertThat(canDecrypt(INSURER, earlier)).isFalse();
    }

    @Test
    void formerPartyRecoversAKeyThatItFirstGotByConsent() throws Exception {
        openCard(A, B);
        commit(update(A, InMemoryConsortium.consent("active", CLINIC)));
        commit(update(A, observation("shared", "final")));
        commit(handover(A, true, A, B, CLINIC));
        exchangeKeys();
        ledger.add(write(CLINIC, NOTE));
        commit(update(A, InMemoryConsortium.consent("inactive", CLINIC)));
        commit(handover(A, true, A, B));
        ProposalSubmitted later = commit(update(A, observation("later", "final")));

        consortium.loseDatabase(CLINIC, ledger);
        exchangeKeys();

        assertThat(member(CLINIC).names(card)).contains(NOTE.name());
        assertThat(canDecrypt(CLINIC, later)).isFalse();
    }

    @Test
    void reimportWithoutTheLabelWaitsForTheRecoveryAndThenInheritsIt() throws Exception {
        openCard(A, B);
        commit(update(A, NOTE));
        consortium.loseDatabase(A, ledger);

        assertThatThrownBy(() -> inheritedLabels(card, observation("note", "final")))
                .hasMessageContaining("still recovering");
        assertThat(inheritedLabels(card, NOTE)).isEmpty();
        exchangeKeys();

        assertThat(inheritedLabels(card, observation("note", "final"))).containsExactly(Confidentiality.RESTRICTED);
    }

    @Test
    void linkedCardWaitsUntilTheLossOfARestrictedEntryIsAcknowledged() throws Exception {
        openCard(A, B);
        CardId linked = card;
        card = CardId.random();
        commit(InMemoryConsortium.opening(card, parties(A, B), patientLinkedTo(linked)));
        commit(InMemoryConsortium.change(linked, patientLinkedTo(card)));
        commit(update(A, NOTE));
        member(B).run(session -> session.update("DELETE FROM escrow_changes"));
        consortium.loseDatabase(A, ledger);
        exchangeKeys();
        Content.Entry repeat = observation("repeat", "final");

        assertThatThrownBy(() -> inheritedLabels(linked, repeat)).hasMessageContaining("still recovering");
        member(A).run(session -> new MissingDataRepository(session, NOW).acknowledge(card));
        assertThat(inheritedLabels(linked, repeat)).isEmpty();
    }

    @Test
    void excludedFormerPartyRecoversNoKeys() throws Exception {
        openCard(A, B);
        ProposalSubmitted shared = commit(update(A, SCAN));
        commit(handover(A, true, B, CLINIC));
        ledger.add(consortium.proposeAndCommit(B, update(B, exclusion("active", A))));

        consortium.loseDatabase(A, ledger);
        exchangeKeys();

        assertThat(canDecrypt(A, shared)).isFalse();
        assertThat(fetchers(B)).doesNotContain(A);
    }

    @Test
    void formerPartyReturnsAVersionThatTheLateReaderLacks() throws Exception {
        openCard(A, B);
        commit(update(A, observation("note", "final")));
        commit(update(A, NOTE));
        commit(handover(A, true, A, CLINIC));
        exchangeKeys();

        consortium.loseDatabase(A, ledger);
        exchangeKeys();

        assertThat(missing(A, NOW).changes()).isZero();
        List<ChangeId> unanswered = member(A)
                .read(session ->
                        new OrganizationLastActivityTable(session).after(0, Instant.EPOCH, NOW.plusSeconds(60), 9));
        assertThat(unanswered).as("recovered changes await no review").isEmpty();
    }

    @Test
    void approvalWaitsForOneDownloadAndFollowsEvenAfterTheCommit() {
        openCard(A, B, CLINIC);
        Stream.of(B, CLINIC)
                .forEach(holder -> member(holder).reviewer().escrow().enableDownloads());
        ProposalSubmitted change = member(A).sign(update(A, labeled("R", SCAN)));
        ChangeId id = change.proposal().id();

        assertThat(consortium.deliver(change)).isEmpty();
        member(B).run(session -> new EscrowTable(session).postponeDownload(id, NOW.plusSeconds(1)));
        assertThat(resume(B, id)).containsInstanceOf(ReviewResponse.Approval.class);
        assertThat(dueDownloads(B, NOW)).isEmpty();
        assertThat(dueDownloads(B, NOW.plusSeconds(1))).hasSize(1);

        consortium.commit(change);
        consortium.recordLedgerRead(card);
        member(CLINIC).run(session -> new EscrowTable(session).finishDownload(id));
        assertThat(resume(CLINIC, id)).containsInstanceOf(ReviewResponse.Approval.class);
    }

    @Test
    void filesGoOnlyToHoldersAndReturnOnlyToTheAuthor() {
        openCard(A, B, INSURER);
        ChangeId change = commit(update(A, labeled("R", SCAN))).proposal().id();
        member(B).run(session -> new EscrowTable(session).addFile(change, FILE));

        assertThat(escrowFiles(B, change)).contains(List.of(FILE));
        assertThat(escrowFiles(INSURER, change)).isEmpty();
        assertThat(fetchers(A)).containsExactly(A, B);
        assertThat(fetchers(B)).containsExactly(A);
    }

    @Test
    void lateReaderGetsNoCopyOfAFileThatWasOnceShared() {
        openCard(A, B);
        commit(update(A, SCAN));
        commit(update(A, labeled("R", SCAN)));
        commit(handover(A, true, A, B, CLINIC));
        ChangeId change = commit(update(A, labeled("V", SCAN))).proposal().id();

        assertThat(escrowFiles(CLINIC, change)).contains(List.of());
        assertThat(fetchers(A)).doesNotContain(CLINIC);
    }

    @Test
    void copiesOfRejectedAndErasedChangesAreDeletedWithTheirFiles() {
        openCard(A, B);
        ProposalSubmitted committed = commit(update(A, labeled("R", SCAN)));
        ProposalSubmitted rejected = consortium.propose(A, update(A, NOTE));
        consortium.reject(rejected, List.of(new OrganizationId(B)));
        member(B).run(session -> {
            EscrowTable escrow = new EscrowTable(session);
            Stream.of(committed, rejected)
                    .forEach(change -> escrow.addFile(change.proposal().id(), FILE));
            escrow.release(NOW.plus(Duration.ofDays(1)));
            assertThat(new FileDeletionCandidateTable(session).due(NOW)).isEmpty();
            escrow.downloadAgain(FILE);
            assertThat(new AttachmentTable(session).storedFiles(Optional.empty(), 9))
                    .containsExactly(FILE);
        });
        assertThat(holders(rejected)).isEmpty();
        assertThat(holders(committed)).containsExactly(B);

        member(B).run(session -> {
            new ChangeContentEraser(session).eraseOwnCopy(card);
            assertThat(new FileDeletionCandidateTable(session).due(NOW)).containsExactly(FILE);
        });
        assertThat(holders(committed)).isEmpty();
        assertThat(dueDownloads(B, NOW)).isEmpty();
    }

    @Test
    void changeWithoutAnyCopyIsOverdueUntilItsLossIsAcknowledged() throws Exception {
        openCard(A, B);
        commit(update(A, NOTE));
        member(B).run(session -> session.update("DELETE FROM escrow_changes"));
        consortium.loseDatabase(A, ledger);
        exchangeKeys();
        member(A).run(session -> new MissingDataRepository(session, NOW).noticeChanges());
        Instant later = NOW.plusSeconds(60);

        assertThat(missing(A, NOW)).isEqualTo(new Counts(1, 0, 0, 0, 0));
        assertThat(missing(A, later)).isEqualTo(new Counts(1, 0, 0, 1, 0));
        member(A).run(session -> {
            MissingDataRepository data = new MissingDataRepository(session, later);
            assertThat(data.acknowledge(card)).isTrue();
            assertThat(data.cards(Optional.empty(), 1))
                    .containsExactly(new MissingDataRepository.AffectedCard(card, new Counts(1, 0, 0, 0, 1)));
            assertThat(data.cards(Optional.of(card), 1)).isEmpty();
        });
    }

    @Test
    void fileIsLostUntilItArrives() {
        openCard(A, B);
        commit(update(A, SCAN));
        member(B).run(session -> {
            AttachmentTable attachments = new AttachmentTable(session);
            AttachmentTable.Row row = attachments.committed(FILE).get(0);
            for (int tries = 0; tries < MissingDataRepository.OVERDUE_TRIES; tries++) {
                attachments.postpone(row, NOW, tries == 1);
            }
            assertThat(new MissingDataRepository(session, NOW).total()).isEqualTo(new Counts(0, 1, 1, 1, 0));

            attachments.setState(row, AttachmentTable.State.HELD);
            assertThat(attachments.isLost(FILE)).isFalse();
        });
        assertThat(missing(B, NOW)).isEqualTo(new Counts(0, 0, 0, 0, 0));
    }

    private static Content.Entry patientLinkedTo(CardId other) {
        return InMemoryConsortium.entry(
                "Patient", "p1", """
                "birthDate":"1980-01-01","link":[{"type":"seealso","other":{"reference":"Patient/%s"}}]
                """.formatted(FhirIdAndSearchIndex.globalId(other, "Patient", "p1")));
    }

    private List<Confidentiality> inheritedLabels(CardId target, Content.Entry entry) {
        Caller staff = new Caller(new OrganizationId(A), Set.of("cards:write"), "staff", NOW);
        ProposedEntry proposed = new ProposedEntry(target, FhirJsonCodec.read(entry.body()), false);
        return member(A)
                .read(session -> List.copyOf(new LabelInheritance(session, staff, new AttachmentTexts())
                        .find(Map.of(0, proposed))
                        .values()));
    }

    private void openCard(String... parties) {
        card = CardId.random();
        commit(InMemoryConsortium.opening(card, parties(parties), InMemoryConsortium.patient()));
    }

    private ProposalSubmitted commit(Submission submission) {
        ProposalSubmitted change = consortium.proposeAndCommit(A, submission);
        ledger.add(change);
        return change;
    }

    private Stream<String> holders(ProposalSubmitted change) {
        return Stream.of(A, B, CLINIC, INSURER)
                .filter(id -> member(id)
                        .read(session -> new EscrowTable(session)
                                .contains(change.proposal().id())));
    }

    private Stream<String> fetchers(String source) {
        return Stream.of(A, B, CLINIC, INSURER)
                .filter(id -> member(source)
                        .read(session -> new PeerAttachmentAccessPolicy(
                                        member(source).self(), session)
                                .mayFetch(new OrganizationId(id), FILE, NOW)));
    }

    private Optional<List<Digest>> escrowFiles(String holder, ChangeId change) {
        return member(A)
                .read(session -> new PeerAttachmentAccessPolicy(member(A).self(), session)
                        .escrowFiles(new OrganizationId(holder), change, NOW));
    }

    private List<EscrowTable.Download> dueDownloads(String holder, Instant now) {
        return member(holder).read(session -> new EscrowTable(session).dueDownloads(now, 9));
    }

    private Optional<ReviewResponse> resume(String holder, ChangeId change) {
        return member(holder).write(session -> member(holder).reviewer().resumeAfterDownload(session, change));
    }

    private Counts missing(String organization, Instant now) {
        return member(organization).read(session -> new MissingDataRepository(session, now).total());
    }
}
