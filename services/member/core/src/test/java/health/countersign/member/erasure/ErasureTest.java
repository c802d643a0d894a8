package health.countersign.member.erasure;

import static health.countersign.member.InMemoryConsortium.change;
import static health.countersign.member.InMemoryConsortium.observation;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.consortium.keys.SectionKeySet;
import health.countersign.domain.CardId;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Header;
import health.countersign.domain.Organization;
import health.countersign.domain.ReviewFinding;
import health.countersign.domain.ReviewResponse;
import health.countersign.domain.Section;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.LargeChangeFixture;
import health.countersign.member.card.MandatoryRefusalReason;
import health.countersign.platform.http.ProblemException;
import health.countersign.store.ErasureTable;
import health.countersign.store.ledger.SectionKeyTable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ErasureTest extends InMemoryConsortiumTestBase {

    private static final String AUTHOR = "hospital-a";
    private static final String MARKER = "marker-of-what-is-erased";

    private CardId card;

    @BeforeEach
    void writeACard() throws Exception {
        card = consortium.openCard();
        consortium.write(AUTHOR, change(card, observation(MARKER, "preliminary")));
        consortium.write(AUTHOR, change(card, observation(MARKER, "final")));
    }

    @Test
    void erasureIsNeverAutoApprovedAndRefusalStatesRetentionDate() {
        ProposalSubmitted erasure = propose(Section.MEDICAL);
        assertThat(consortium.deliver(erasure)).isEmpty();

        ReviewResponse refusal = respond("clinic", erasure, Optional.of(LocalDate.of(2036, 12, 31)));

        assertThat(((ReviewResponse.Refusal) refusal).reasons())
                .containsExactly(new ReviewFinding("must-keep", "/2036-12-31"));
        assertThatThrownBy(() -> respond("clinic", erasure, Optional.empty())).hasMessageContaining("already-answered");
        assertThatThrownBy(() -> respond("insurer", erasure, Optional.empty()))
                .hasCauseInstanceOf(ProblemException.class);
        assertThat(names("clinic")).contains("Observation/" + MARKER);
    }

    @Test
    void erasureLeavesNoTraceInFilesEvenOfUndecidedChanges() throws Exception {
        consortium.deliver(consortium.member("clinic").sign(change(card, observation(MARKER + "-2", "final"))));
        ProposalSubmitted unsent = consortium.member(AUTHOR).sign(change(card, observation(MARKER + "-3", "final")));
        Header header = unsent.proposal().header();
        SectionKeySet keys = consortium
                .member(AUTHOR)
                .write(session -> new SectionKeyTable(session)
                        .find(card, Section.MEDICAL, header.content().key())
                        .orElseThrow()
                        .keys());
        List<byte[]> secrets = List.of(
                MARKER.getBytes(StandardCharsets.UTF_8),
                keys.section().array(),
                keys.index().array());
        assertThat(secrets).allSatisfy(secret -> assertThat(filesWith(secret)).isNotEmpty());

        erase(Section.MEDICAL);
        Map<String, ReviewResponse> late = consortium.deliver(unsent);
        Stream.of(AUTHOR, "hospital-b", "clinic")
                .forEach(holder -> consortium.member(holder).database().scrub().join());

        assertThat(secrets).allSatisfy(secret -> assertThat(filesWith(secret)).isEmpty());
        assertThat(((ReviewResponse.Refusal) late.get("clinic")).reasons())
                .contains(MandatoryRefusalReason.SECTION_ERASED.finding());
        assertThat(names("clinic")).containsExactly("Patient/p1");
    }

    @Test
    void erasureLeavesNoTraceOfCompressedEntries() throws Exception {
        consortium.write(AUTHOR, LargeChangeFixture.largeChange(card, MARKER));
        byte[] compressed = consortium
                .member("clinic")
                .read(session -> session.one(
                                "SELECT body FROM entries WHERE id = ?", row -> row.getBytes(1), MARKER + "7")
                        .orElseThrow());
        assertThat(new String(compressed, StandardCharsets.ISO_8859_1)).doesNotContain("resourceType");
        assertThat(filesWith(compressed)).isNotEmpty();

        erase(Section.MEDICAL);
        Stream.of(AUTHOR, "hospital-b", "clinic")
                .forEach(holder -> consortium.member(holder).database().scrub().join());

        assertThat(filesWith(compressed)).isEmpty();
    }

    @Test
    void erasedSectionCanBeWrittenAgainButErasedCardCannot() {
        erase(Section.MEDICAL);
        assertThat(consortium
                        .write("clinic", change(card, observation(MARKER, "final")))
                        .values())
                .hasSize(4)
                .allMatch(ReviewResponse.Approval.class::isInstance);
        assertThat(names(AUTHOR)).contains("Observation/" + MARKER);

        erase(Section.IDENTITY);

        assertThat(names(AUTHOR)).isEmpty();
        assertThat(names("insurer")).isEmpty();
        assertThatThrownBy(() -> consortium.member(AUTHOR).sign(change(card, InMemoryConsortium.patient())))
                .hasMessageContaining("card-erased");
    }

    @Test
    void formerReaderByConsentIsAskedAndErases() throws Exception {
        Organization lab = consortium.newcomer("lab");
        consortium.amend(members -> Stream.concat(members, Stream.of(lab)));
        consortium.write(AUTHOR, change(card, InMemoryConsortium.consent("active", "lab")));
        consortium.write(AUTHOR, change(card, observation("shared", "final")));
        consortium.write(AUTHOR, change(card, InMemoryConsortium.consent("inactive", "lab")));
        assertThat(names("lab")).contains("Observation/shared");

        assertThat(erase(Section.MEDICAL).erasure().orElseThrow().others()).containsExactly(lab.id());

        assertThat(names("lab")).doesNotContain("Observation/shared");
        assertThat(consortium
                        .member("lab")
                        .<List<ErasureTable.PendingReceipt>>write(session -> new ErasureTable(session).unscrubbed()))
                .hasSize(1);
    }

    private ProposalSubmitted propose(Section section) {
        MemberNode author = consortium.member(AUTHOR);
        return MemberNode.decode(author.write(session -> new ErasureProposalAndResponseSigner(author.self(), session)
                .propose(card, section, InMemoryConsortium.NOW)));
    }

    private ReviewResponse respond(String holder, ProposalSubmitted erasure, Optional<LocalDate> keepUntil) {
        MemberNode node = consortium.member(holder);
        return node.write(session -> new ErasureProposalAndResponseSigner(node.self(), session)
                .respond(erasure.proposal().id(), keepUntil));
    }

    private Header erase(Section section) {
        ProposalSubmitted erasure = propose(section);
        consortium.deliver(erasure);
        consortium.commit(erasure);
        return erasure.proposal().header();
    }

    private List<String> names(String organization) {
        return consortium.member(organization).names(card);
    }

    private List<Path> filesWith(byte[] secret) throws IOException {
        String wanted = new String(secret, StandardCharsets.ISO_8859_1);
        List<Path> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(directory)) {
            // Skip the shared memory file: closing any handle to it would release SQLite's locks.
            for (Path file : files.filter(Files::isRegularFile)
                    .filter(each -> !each.toString().endsWith("-shm"))
                    .toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(wanted)) {
                    found.add(file);
                }
            }
        }
        return found;
    }
}
