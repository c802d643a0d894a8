package health.countersign.member.restriction;

import static health.countersign.member.InMemoryConsortium.observation;
import static health.countersign.member.restriction.RestrictionFixtures.labeled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Citation;
import health.countersign.domain.DisclosableField;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.access.AuthoredEntry;
import health.countersign.member.citation.CitationProofIssuer;
import health.countersign.member.citation.CitedContentCache;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.report.CardProofBuilder;
import health.countersign.member.report.FindingCatalog;
import health.countersign.member.report.HistoryPager;
import health.countersign.member.report.ProposalStatusRenderer;
import health.countersign.platform.http.ProblemException;
import health.countersign.store.content.Content;
import health.countersign.store.entry.CommittedEntryFinder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests what an organization serves of an entry that it received before the entry was labeled. */
class LateLabelTest extends RestrictionTestBase {

    private static final Content.Entry SECRET = observation("secret", "final");
    private static final Content.Entry OTHER = observation("other", "final");

    @Test
    void earlierVersionsAreNeitherListedNorProvenNorCitedUntilTheLabelIsLifted() {
        open(A, B);
        ChangeId mixed = write(A, InMemoryConsortium.change(card, SECRET, OTHER))
                .proposal()
                .id();
        ChangeId alone = write(A, observation("secret", "amended")).proposal().id();
        write(A, labeled("R", SECRET));

        assertThat(history(B)).contains("other").doesNotContain("secret");
        assertThat(history(A)).contains("secret", "amended");
        assertThat(Stream.of(A, B).filter(this::hasLostAnEntry)).containsExactly(B);
        assertThat(leafSizes(mixed)).containsExactly(1, 1, 1, 1, 1, 1, 1, 2, 2, 2, 2, 2, 2, 2);
        assertThat(leafSizes(alone))
                .as("hashes let the browser account for the change")
                .hasSize(7)
                .containsOnly(1);
        assertThat(export(mixed, 1).change()).isEqualTo(mixed);
        assertThatExceptionOfType(ProblemException.class).isThrownBy(() -> export(mixed, 0));

        write(A, SECRET);
        assertThat(history(B)).contains("secret", "amended");
    }

    @Test
    void formerAuthorStillSeesOnlyItsOwnVersion() {
        open(A, B);
        write(B, observation("secret", "preliminary"));
        write(A, observation("secret", "amended"));
        write(A, labeled("R", SECRET));

        assertThat(history(B)).contains("preliminary").doesNotContain("amended");
    }

    @Test
    void entryThatIsStillPendingIsNotMistakenForAWithheldOne() {
        open(A, B);
        write(A, labeled("R", SECRET));
        ProposalSubmitted pending = member(A).sign(update(A, OTHER));
        consortium.deliver(pending);
        AuthoredEntry entry = AuthoredEntry.of(pending.proposal().header(), OTHER);

        boolean isAllowed =
                member(B).read(session -> member(B).staffAccess(session).allows(entry));

        assertThat(isAllowed).isTrue();
        assertThat(hasLostAnEntry(B)).isFalse();
    }

    private boolean hasLostAnEntry(String organization) {
        return member(organization).read(session -> new CommittedEntryFinder(session).hasEntryWithheldSince(card));
    }

    private String history(String organization) {
        InMemoryConsortium.MemberNode node = member(organization);
        ProposalStatusRenderer reports = new ProposalStatusRenderer(node.self(), new FindingCatalog(Map.of()));
        return node.read(session -> new HistoryPager(node.self(), reports, node.staffAccess(session), card)
                .page(Optional.empty(), Optional.empty())
                .changes()
                .toString());
    }

    private List<Integer> leafSizes(ChangeId change) {
        return member(B)
                .read(session -> new CardProofBuilder(
                                member(B).self(), session, member(B).staffAccess(session))
                        .single(card, change)
                        .changes()
                        .getFirst()
                        .maskedLeaves()
                        .valueStream()
                        .map(JsonNode::size)
                        .toList());
    }

    private Citation export(ChangeId change, int index) {
        LocalMember self = member(B).self();
        return member(B)
                .read(session -> new CitationProofIssuer(self, session, new CitedContentCache(), Instant.now())
                        .cite(card, self.id(), change, index, Set.of(DisclosableField.CONTENT)));
    }
}
