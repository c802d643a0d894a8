package health.countersign.lab.years;

import health.countersign.app.client.FutureAwaiter;
import health.countersign.consortium.keys.KeyDirectory;
import health.countersign.consortium.keys.OwnerOnlyFileWriter;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.lab.attack.FhirSamples;
import health.countersign.ledger.ConsortiumFile;
import health.countersign.ledger.Ed25519;
import health.countersign.member.billing.BilledCare;
import health.countersign.member.card.ParsedEntryCache;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.submit.ProposalSigner;
import health.countersign.member.submit.SecurityLabelPolicy;
import health.countersign.member.submit.Submission;
import health.countersign.platform.log.EventLog;
import health.countersign.platform.log.Topic;
import health.countersign.platform.operations.WallClock;
import health.countersign.platform.settings.Settings;
import health.countersign.rules.RuleSet;
import health.countersign.rules.RuleSettings;
import health.countersign.server.MemberSettings;
import health.countersign.store.Database;
import health.countersign.store.content.Content;
import health.countersign.store.engine.Durability;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import health.countersign.store.proposal.ProposalOutbox.OutboxRecord;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * A simulated attacker who has stolen an organization's keys and Kafka credentials. The attacker creates cards in that
 * organization's name.
 */
final class StolenKeyAttacker {
    private final MemberSettings settings;
    private final LocalMember self;
    private final Path directory;

    StolenKeyAttacker(Path settingsFile, Path directory) throws IOException {
        this.settings = Settings.read(MemberSettings.class, Optional.of(settingsFile), Map.of());
        this.directory = directory;
        Ed25519 ed25519 = Ed25519.preferred();
        Path copy = directory.resolve("keys");
        OwnerOnlyFileWriter.createDirectory(copy);
        for (String key : List.of("approval.key", "seal.key", "wrapping.key")) {
            OwnerOnlyFileWriter.write(
                    copy.resolve(key), Files.readAllBytes(settings.keys().resolve(key)));
        }
        this.self = new LocalMember(
                settings.organization(),
                new KeyDirectory(copy, ed25519).ring(),
                ConsortiumFile.read(settings.consortium(), ed25519),
                ed25519);
    }

    /** Signs a change that creates a card, and blocks until the change is written to Kafka. */
    OutboxRecord openCard() throws IOException, SQLException {
        OutboxRecord proposal;
        try (Database view = Database.open(
                ReadModelDatabaseSettings.sqlite(directory.resolve("view/view.db"), Durability.PROCESS))) {
            Submission opening = opening();
            ProposalSigner signer = new ProposalSigner(
                    self,
                    new ParsedEntryCache(),
                    new SecurityLabelPolicy(RuleSet.of(RuleSettings.defaults())),
                    WallClock.system(),
                    () -> Instant.EPOCH);
            proposal = view.write(session ->
                            signer.sign(session, List.of(opening), true).get(0))
                    .join();
        }
        FutureAwaiter.run(vertx -> {
            EventLog log = EventLog.open(vertx, settings.kafka(), new SimpleMeterRegistry());
            return log.append(
                            Topic.PROPOSALS,
                            proposal.lane(),
                            proposal.card().value(),
                            proposal.record().array())
                    .eventually(log::close);
        });
        return proposal;
    }

    private static Submission opening() {
        String id = UUID.randomUUID().toString();
        Content.Entry patient = new Content.Entry("Patient", id, Bytes.of(FhirSamples.patient(id)));
        return new Submission(
                CardId.random(),
                Optional.of(Parties.ALL),
                Section.IDENTITY,
                "invented",
                List.of(patient),
                List.of(patient.resource()),
                Set.of(),
                BilledCare.NONE,
                Map.of(),
                Set.of(),
                Duration.ofHours(1),
                Optional.empty());
    }
}
