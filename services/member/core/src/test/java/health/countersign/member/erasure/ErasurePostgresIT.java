package health.countersign.member.erasure;

import static health.countersign.member.InMemoryConsortium.change;
import static health.countersign.member.InMemoryConsortium.observation;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.member.keyrecovery.KeyExchangeFixture;
import health.countersign.store.ErasureTable;
import health.countersign.store.PostgresTestServer;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import health.countersign.store.erased.ErasedCopyTable;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that the SQL statements for consents and erasures work on PostgreSQL, with only the database privileges that a
 * service has.
 */
class ErasurePostgresIT {

    @AutoClose
    private static PostgresTestServer postgres;

    @BeforeAll
    static void startPostgres() {
        postgres = PostgresTestServer.start();
    }

    @Test
    void erasesCardThatWasReadByConsent(@TempDir Path directory) throws Exception {
        try (InMemoryConsortium consortium =
                new InMemoryConsortium(directory, id -> ReadModelDatabaseSettings.postgres(postgres.migrated()))) {
            CardId card = consortium.openCard();
            Organization lab = consortium.newcomer("lab");
            consortium.amend(members -> Stream.concat(members, Stream.of(lab)));
            consortium.write("hospital-a", change(card, InMemoryConsortium.consent("active", "lab")));
            consortium.write("hospital-a", change(card, observation("first", "final")));
            consortium.write("hospital-a", change(card, observation("second", "final")));
            MemberNode author = consortium.member("hospital-a");
            MemberNode reader = consortium.member("lab");
            assertThat(entries(reader)).isEqualTo(3);

            ProposalSubmitted erasure = MemberNode.decode(
                    author.write(session -> new ErasureProposalAndResponseSigner(author.self(), session)
                            .propose(card, Section.IDENTITY, InMemoryConsortium.NOW)));
            consortium.deliver(erasure);
            consortium.commit(erasure);
            reader.database().scrub().join();

            assertThat(List.of(entries(author), entries(reader))).containsOnly(0L);
            assertThat(reader.<List<ErasureTable.PendingReceipt>>write(session -> {
                        ErasureTable erasures = new ErasureTable(session);
                        erasures.unscrubbed().forEach(erasures::markScrubbed);
                        return session.inSavepoint(() -> erasures.unconfirmed(lab.id()));
                    }))
                    .hasSize(1);
        }
    }

    @Test
    void formerReaderErasesItsOwnCopyAndRecoversIt(@TempDir Path directory) throws Exception {
        try (InMemoryConsortium consortium =
                new InMemoryConsortium(directory, id -> ReadModelDatabaseSettings.postgres(postgres.migrated()))) {
            MemberNode author = consortium.member("hospital-a");
            MemberNode reader = consortium.member("clinic");
            CardId card = CardId.random();
            Parties parties = Parties.of(List.of(author.self().id(), new OrganizationId("hospital-b")));
            consortium.write("hospital-a", InMemoryConsortium.opening(card, parties, InMemoryConsortium.patient()));
            consortium.write("hospital-a", change(card, InMemoryConsortium.consent("active", "clinic")));
            KeyExchangeFixture.exchange(List.of(author, reader));
            consortium.write("hospital-a", change(card, InMemoryConsortium.consent("inactive", "clinic")));
            assertThat(entries(reader)).isPositive();

            reader.run(session -> {
                new OwnCopyErasureService(reader.self(), session).erase(card, false, InMemoryConsortium.NOW);
                ErasedCopyTable copies = new ErasedCopyTable(session);
                assertThat(copies.unscrubbed()).hasSize(1).allSatisfy(copies::markScrubbed);
                assertThat(copies.unscrubbed()).isEmpty();
            });
            assertThat(entries(reader)).isZero();

            consortium.write("hospital-a", change(card, InMemoryConsortium.consent("active", "clinic")));
            KeyExchangeFixture.exchange(List.of(author, reader));
            assertThat(entries(reader)).isEqualTo(entries(author));
        }
    }

    private static long entries(MemberNode node) {
        return node.write(session -> session.one("SELECT COUNT(*) FROM entries", row -> row.getLong(1))
                .orElseThrow());
    }
}
