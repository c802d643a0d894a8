package health.countersign.member.reviewer;

import static health.countersign.member.InMemoryConsortium.change;
import static health.countersign.member.InMemoryConsortium.observation;
import static health.countersign.member.LargeChangeFixture.largeChange;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.ReviewResponse;
import health.countersign.domain.Section;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.card.MandatoryRefusalReason;
import health.countersign.member.erasure.ErasureProposalAndResponseSigner;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.log.DecodedKafkaRecord;
import health.countersign.platform.log.PoisonException;
import health.countersign.platform.log.Position;
import health.countersign.platform.log.Topic;
import health.countersign.store.entry.EntryTable;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ProposalPreparerTest extends InMemoryConsortiumTestBase {
    private static final String AUTHOR = "hospital-a";
    private static final String READER = "clinic";

    private final Vertx vertx = Vertx.vertx();
    private CardId card;

    @BeforeEach
    void openCard() {
        card = consortium.openCard();
    }

    @AfterEach
    void closeVertx() {
        vertx.close().await();
    }

    @Test
    void decryptsLargeChangesWithKeysFromTheSamePollOrFromTheStore() {
        List<PreparedProposal> first = prepare(READER, List.of(signLarge("a"), signSmall("b"), signLarge("c")));
        assertThat(first).extracting(each -> each.content().isPresent()).containsExactly(true, false, true);
        assertThat(first).map(this::review).allMatch(ReviewResponse.Approval.class::isInstance);

        PreparedProposal later = prepare(READER, List.of(signLarge("d"))).get(0);

        assertThat(later.keys()).isEmpty();
        assertThat(later.content().orElseThrow().resources()).hasSize(100);
    }

    @Test
    void decryptsNothingForTheAuthorOrForAPartyThatCannotRead() {
        List<ProposalSubmitted> change = List.of(signLarge("a"));

        assertThat(Stream.of(AUTHOR, "insurer").flatMap(member -> prepare(member, change).stream()))
                .hasSize(2)
                .allMatch(prepared ->
                        prepared.keys().isEmpty() && prepared.content().isEmpty());
    }

    @Test
    void doesNotDecryptAProposalThatIsDeliveredAgain() {
        List<ProposalSubmitted> change = List.of(signLarge("a"));
        ReviewResponse first = review(prepare(READER, change).get(0));

        PreparedProposal again = prepare(READER, change).get(0);

        assertThat(again.content()).isEmpty();
        assertThat(review(again)).isEqualTo(first);
    }

    @Test
    void limitsTheDecryptedContentInMemoryAndStillReviewsEveryChange() {
        List<PreparedProposal> prepared = prepare(
                READER, IntStream.range(0, 6).mapToObj(i -> signLarge(i + "-")).toList());

        assertThat(prepared).filteredOn(each -> each.content().isPresent()).hasSize(ProposalPreparer.MAX_DECRYPTED);
        assertThat(prepared).map(this::review).hasSize(6).allMatch(ReviewResponse.Approval.class::isInstance);
    }

    @Test
    void reportsTheFirstRecordThatIsNotAuthentic() {
        List<ProposalSubmitted> changes = new ArrayList<>();
        for (int i = 0; i < 25; i++) {
            ProposalSubmitted change = signSmall("o" + i);
            boolean altered = i == 9 || i == 10 || i == 24;
            changes.add(altered ? new ProposalSubmitted(change.proposal(), Bytes.random(64), change.wraps()) : change);
        }

        assertThatThrownBy(() -> prepare(READER, changes))
                .isInstanceOfSatisfying(
                        PoisonException.class,
                        poison -> assertThat(poison.position().offset()).isEqualTo(9));
    }

    @Test
    void contentThatIsErasedBeforeItsReviewIsNotStored() {
        consortium.write(AUTHOR, change(card, observation("first", "final")));
        PreparedProposal prepared = prepare(READER, List.of(signLarge("a"))).get(0);
        MemberNode author = consortium.member(AUTHOR);
        ProposalSubmitted erasure =
                MemberNode.decode(author.write(session -> new ErasureProposalAndResponseSigner(author.self(), session)
                        .propose(card, Section.MEDICAL, InMemoryConsortium.NOW)));
        consortium.deliver(erasure);
        consortium.commit(erasure);

        ReviewResponse response = review(prepared);

        assertThat(prepared.content()).isPresent();
        assertThat(((ReviewResponse.Refusal) response).reasons())
                .contains(MandatoryRefusalReason.SECTION_ERASED.finding());
        assertThat(consortium
                        .member(READER)
                        .<List<EntryTable.EntryVersion>>read(session -> new EntryTable(session).of(response.change())))
                .isEmpty();
    }

    private ProposalSubmitted signLarge(String idPrefix) {
        return consortium.member(AUTHOR).sign(largeChange(card, idPrefix));
    }

    private ProposalSubmitted signSmall(String id) {
        return consortium.member(AUTHOR).sign(change(card, observation(id, "final")));
    }

    private ReviewResponse review(PreparedProposal prepared) {
        MemberNode reader = consortium.member(READER);
        return reader.write(session -> reader.reviewer().onProposal(session, prepared))
                .orElseThrow();
    }

    private List<PreparedProposal> prepare(String organization, List<ProposalSubmitted> changes) {
        MemberNode node = consortium.member(organization);
        int lane = node.self().lane(card);
        List<DecodedKafkaRecord> records = IntStream.range(0, changes.size())
                .mapToObj(offset -> new DecodedKafkaRecord(
                        new Position(Topic.PROPOSALS, lane, offset),
                        InMemoryConsortium.NOW,
                        List.of(changes.get(offset))))
                .toList();
        return new ProposalPreparer(node.self(), new StoreExecutor(vertx, organization, node.database()))
                .prepare(lane, records)
                .await();
    }
}
