package health.countersign.member.directory;

import static health.countersign.member.InMemoryConsortium.change;
import static health.countersign.member.InMemoryConsortium.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.consortium.keys.SectionKeySet;
import health.countersign.domain.Amendment;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ContentReference;
import health.countersign.domain.Epoch;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Handover;
import health.countersign.domain.Header;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.ReviewFinding;
import health.countersign.domain.ReviewResponse;
import health.countersign.domain.Section;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.member.submit.CardHandoverRequestParser;
import health.countersign.member.submit.Submission;
import health.countersign.rules.resource.PermittingConsent;
import health.countersign.rules.resource.RestrictingConsent;
import health.countersign.store.content.Content;
import health.countersign.store.content.ContentMerkleTree;
import health.countersign.store.content.SectionKeyContentCipher;
import health.countersign.store.ledger.SectionKeyTable;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what authors and reviewers allow under the protocol feature {@code directory}. */
class DirectoryProtocolTest {
    private static final String OWNER = "insurer";
    private static final CardId DIRECTORY = CardId.directoryOf(new OrganizationId(OWNER));
    private static final Content.Entry DOCTOR = entry("Practitioner", "d", "\"active\":true");
    private static final Content.Entry ENDPOINT = entry("Endpoint", "e", "\"status\":\"active\"");

    @AutoClose
    private InMemoryConsortium consortium;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        consortium = new InMemoryConsortium(directory);
    }

    @Test
    void directoriesAndEndpointsAreApproved() {
        CardId card = consortium.openCard();

        assertApproved(consortium.write("clinic", change(card, ENDPOINT)));
        assertApproved(consortium.write(OWNER, change(DIRECTORY, DOCTOR, ENDPOINT)));
    }

    @Test
    void authorsAndReviewersRefuseMisuse() {
        consortium.write(OWNER, change(DIRECTORY, DOCTOR));
        MemberNode owner = consortium.member(OWNER);
        MemberNode clinic = consortium.member("clinic");
        Submission hiding = CardHandoverRequestParser.submission(
                owner.self(),
                DIRECTORY,
                "",
                new Handover(List.of(clinic.self().id(), owner.self().id()), true));
        ProposalSubmitted valid = owner.sign(change(DIRECTORY, ENDPOINT));

        assertThatThrownBy(() -> clinic.sign(change(DIRECTORY, ENDPOINT))).hasMessageContaining("Only its owner");
        assertThatThrownBy(() -> owner.sign(change(DIRECTORY, InMemoryConsortium.patient())))
                .hasMessageContaining("directory-misused");
        assertThatThrownBy(() -> owner.sign(hiding)).hasMessageContaining("directory-misused");
        assertThat(refusal(clinic.resign(valid, Map.of("author", "clinic")))).contains("author-not-entitled");
        assertThat(refusal(owner.resign(
                        valid,
                        Map.of("v", 2L, "handover", Map.of("parties", List.of("clinic", OWNER), "history", true)))))
                .contains("directory-misused");
        assertThat(refusal(withContent(owner, valid, InMemoryConsortium.patient())))
                .contains("directory-misused");
    }

    @Test
    void ownerSharesItsDirectoryOnceWithAMemberThatJoins() throws Exception {
        consortium.write(OWNER, change(DIRECTORY, DOCTOR));
        assertThat(plannedHandover()).isEmpty();
        Organization hospice = consortium.newcomer("hospice");
        consortium.amend(members -> Stream.concat(members, Stream.of(hospice)));

        ProposalSubmitted handover =
                consortium.member(OWNER).sign(plannedHandover().orElseThrow());

        assertThat(handover.proposal().header().handover())
                .contains(new Handover(consortium.member(OWNER).self().epoch().members(), true));
        assertThat(plannedHandover()).isEmpty();
        assertApproved(consortium.deliver(handover));
        consortium.commit(handover);
        assertThat(plannedHandover()).isEmpty();
    }

    @Test
    void consentMayUseEitherSpellingOfTheMemberSystem() {
        consortium.amend(members -> members);
        Epoch enabled = consortium.member(OWNER).self().epoch();
        Epoch released = enabled.next(
                new Amendment(enabled.document(), Optional.empty(), List.of("consent"), List.of(), List.of()));
        JsonNode consent = InMemoryConsortium.consent("active", "clinic").resource();
        ((ObjectNode) consent.findValue("identifier")).put("system", "https://countersign.health/organization");

        assertThat(PermittingConsent.of(consent, released)).isEmpty();
        assertThat(PermittingConsent.of(consent, enabled).orElseThrow().readers())
                .containsExactly(new OrganizationId("clinic"));
        consent.withObject("/provision").put("type", "deny");
        assertThat(RestrictingConsent.of(consent, enabled).orElseThrow().excluded())
                .containsExactly(new OrganizationId("clinic"));
    }

    private Optional<Submission> plannedHandover() {
        MemberNode owner = consortium.member(OWNER);
        return owner.read(session -> DirectorySharingTask.plan(owner.self(), session));
    }

    private List<String> refusal(ProposalSubmitted change) {
        return ((ReviewResponse.Refusal)
                        consortium.member("hospital-a").receive(change).orElseThrow())
                .reasons().stream().map(ReviewFinding::code).toList();
    }

    /** Replaces the content of a change, as an author that skips its own checks could. */
    private static ProposalSubmitted withContent(MemberNode author, ProposalSubmitted change, Content.Entry entry) {
        Header header = change.proposal().header();
        SectionKeySet keys = author.read(session -> new SectionKeyTable(session)
                        .find(DIRECTORY, Section.IDENTITY, header.content().key()))
                .orElseThrow()
                .keys();
        Content content = Content.of("", List.of(entry), Set.of(), List.of());
        Bytes ciphertext = SectionKeyContentCipher.encrypt(keys.contentKey(Optional.empty()), header, content.bytes());
        Map<String, Object> fields = header.withContent(new ContentReference(
                        ciphertext.digest(), header.content().key()))
                .tree();
        fields.put(
                "commitment",
                ContentMerkleTree.of(content, List.of(entry.resource()))
                        .commitment()
                        .hex());
        return author.resign(new ProposalSubmitted(change.proposal(), ciphertext, change.wraps()), fields);
    }

    private static void assertApproved(Map<String, ReviewResponse> responses) {
        assertThat(responses.values()).hasSize(4).hasOnlyElementsOfType(ReviewResponse.Approval.class);
    }
}
