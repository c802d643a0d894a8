package health.countersign.store.proposal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.CardId;
import health.countersign.domain.ConsortiumVersion;
import health.countersign.domain.ContentReference;
import health.countersign.domain.Digest;
import health.countersign.domain.Header;
import health.countersign.domain.HeaderExtensions;
import health.countersign.domain.KeyId;
import health.countersign.domain.Nonce;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Proposal;
import health.countersign.domain.ReviewFinding;
import health.countersign.domain.ReviewResponse;
import health.countersign.domain.ReviewResponse.Refusal;
import health.countersign.domain.Section;
import health.countersign.domain.Signature;
import health.countersign.domain.Touch;
import health.countersign.domain.TouchKey;
import health.countersign.store.Database;
import health.countersign.store.TestStoreFactory;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.proposal.ReviewResponseTable.ReceivedResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReviewResponseTableTest {
    private final Proposal proposal = proposal();

    @AutoClose
    private Database database;

    @BeforeEach
    void open(@TempDir Path directory) throws Exception {
        database = Database.open(TestStoreFactory.in(directory));
    }

    @Test
    void storesResponsesBeforeAndAfterTheirProposal() throws Exception {
        Refusal early = refusal("clinic", 1);
        Refusal late = refusal("insurer", 2);
        TestStoreFactory.run(database, session -> {
            new ReviewResponseTable(session).addAll(List.of(new ReceivedResponse(early, Instant.EPOCH)));
            new ReviewResponseTable(session).addAll(List.of(new ReceivedResponse(refusal("clinic", 3), Instant.EPOCH)));
        });

        TestStoreFactory.run(database, this::add);
        TestStoreFactory.run(database, session -> {
            new ReviewResponseTable(session).addAll(List.of(new ReceivedResponse(late, Instant.EPOCH)));
            new ReviewResponseTable(session).addAll(List.of(new ReceivedResponse(refusal("clinic", 4), Instant.EPOCH)));
        });

        assertThat(database.<List<ReviewResponse>>read(session -> new ReviewResponseTable(session).of(proposal.id())))
                .containsExactly(early, late);
    }

    @Test
    void rejectsSecondOwnResponse() throws Exception {
        Refusal first = refusal("clinic", 1);
        TestStoreFactory.run(database, session -> add(session));
        TestStoreFactory.run(database, session -> new ReviewResponseTable(session).addOwn(first));

        assertThatThrownBy(() -> TestStoreFactory.run(
                        database, session -> new ReviewResponseTable(session).addOwn(refusal("clinic", 2))))
                .hasCauseInstanceOf(IllegalStateException.class);

        assertThat(database.<Optional<ReviewResponse>>read(
                        session -> new ReviewResponseTable(session).own(proposal.id())))
                .contains(first);
    }

    private static Proposal proposal() {
        Digest digest = new Digest("22".repeat(32));
        Header header = new Header(
                new ConsortiumVersion("laptop", 1),
                CardId.random(),
                Section.MEDICAL,
                new OrganizationId("hospital-a"),
                Parties.ALL,
                List.of(new Touch(new TouchKey("00".repeat(16)), Optional.empty())),
                List.of(),
                digest,
                new ContentReference(digest, new KeyId("33".repeat(32))),
                "role:medical",
                Instant.EPOCH,
                new Nonce("44".repeat(16)),
                HeaderExtensions.NONE);
        return new Proposal(header, signature(0));
    }

    private Refusal refusal(String organization, int signature) {
        return new Refusal(
                proposal.id(),
                new OrganizationId(organization),
                List.of(ReviewFinding.of("unknown-requirement")),
                signature(signature));
    }

    private static Signature signature(int n) {
        byte[] bytes = new byte[64];
        bytes[0] = (byte) n;
        return Signature.of(bytes);
    }

    private void add(SqlSession session) {
        new ProposalTable(session)
                .add(
                        proposal,
                        ProposalState.PENDING,
                        ContentState.CLOSED,
                        Optional.of(Instant.EPOCH),
                        Optional.empty());
    }
}
