package health.countersign.member.reviewer;

import static health.countersign.member.InMemoryConsortium.change;
import static health.countersign.member.InMemoryConsortium.observation;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.consortium.keys.KeyWrapper;
import health.countersign.consortium.keys.NewSectionKeys;
import health.countersign.domain.CardId;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Wrap;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.identity.LocalMember;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests how reviewers validate the wraps (encrypted keys) in a section's first change. That change distributes the
 * section's keys to its readers.
 */
class ProposalAuthenticityCheckTest extends InMemoryConsortiumTestBase {
    private static final OrganizationId CLINIC = new OrganizationId("clinic");

    private ProposalSubmitted firstChange;

    @BeforeEach
    void startSection() throws Exception {

        CardId card = consortium.openCard();
        firstChange = hospital.sign(change(card, observation("o1", "final")));
    }

    @Test
    void sameIndexKeyForAllReadersIsValidForEveryMember() {
        assertThat(violation("clinic", firstChange)).isEmpty();
        assertThat(violation("insurer", firstChange)).isEmpty();
    }

    @Test
    void differentIndexKeyForOneReaderIsInvalidForEveryMember() {
        ProposalSubmitted inconsistent = withDifferentIndexKey(CLINIC);

        assertThat(violation("clinic", inconsistent)).contains("wraps-other");
        assertThat(violation("hospital-b", inconsistent)).contains("wraps-other");
        assertThat(violation("insurer", inconsistent)).contains("wraps-other");
    }

    private Optional<String> violation(String organization, ProposalSubmitted submitted) {
        LocalMember self = consortium.member(organization).self();
        return new ProposalAuthenticityCheck(self)
                .violation(submitted, self.lane(submitted.proposal().header().card()));
    }

    /**
     * Returns a copy of the section's first change that gives one reader a different index key than the others. The
     * index key is the secret for hashing entry names, so that reader would compute different touches for the same
     * entries.
     */
    private ProposalSubmitted withDifferentIndexKey(OrganizationId reader) {
        Header header = firstChange.proposal().header();
        LocalMember self = hospital.self();
        KeyWrapper wrapper =
                new KeyWrapper(header.consortium(), self.id(), hospital.keys().approval());
        NewSectionKeys other = NewSectionKeys.generate(
                self.epoch(), header.card(), header.section(), header.parties(), wrapper, Optional.empty());
        List<Wrap> wraps = firstChange.wraps().stream()
                .map(wrap -> isIndexOf(reader, wrap) ? indexOf(reader, wrapper.sign(other.unsignedWraps())) : wrap)
                .toList();
        return new ProposalSubmitted(firstChange.proposal(), firstChange.ciphertext(), wraps);
    }

    private static Wrap indexOf(OrganizationId reader, List<Wrap> wraps) {
        return wraps.stream()
                .filter(wrap -> isIndexOf(reader, wrap))
                .findFirst()
                .orElseThrow();
    }

    private static boolean isIndexOf(OrganizationId reader, Wrap wrap) {
        return wrap.purpose() == Wrap.Purpose.INDEX && wrap.reader().equals(reader);
    }
}
