package health.countersign.member.keyrecovery;

import health.countersign.domain.Event;
import health.countersign.domain.KeyRequest;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.platform.log.DecodedKafkaRecord;
import health.countersign.platform.log.Position;
import health.countersign.platform.log.Topic;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * Carries key requests and their responses between organizations of an {@link InMemoryConsortium}, as the event log
 * would.
 */
public final class KeyExchangeFixture {
    private KeyExchangeFixture() {}

    /**
     * Lets each organization request its missing keys and change contents, and lets the other organizations respond.
     */
    public static void exchange(List<MemberNode> organizations) {
        for (MemberNode requester : organizations) {
            MissingContentRequestScheduler keyRequests = new MissingContentRequestScheduler(requester.self());
            // The first call only records which keys are missing. The second call returns the requests for them.
            requester.read(keyRequests::dueRequests);
            for (KeyRequest request : requester.read(keyRequests::dueRequests)) {
                organizations.stream()
                        .flatMap(responder -> responder
                                .read(session -> new MissingKeyAndContentProvider(
                                                responder.self(), session, InMemoryConsortium.NOW)
                                        .respond(request))
                                .stream())
                        .forEach(payload -> deliver(
                                requester, Stream.concat(payload.keys().stream(), Stream.of(payload.contents()))));
                organizations.stream()
                        .map(responder -> responder.read(session -> new MissingKeyAndContentProvider(
                                        responder.self(), session, InMemoryConsortium.NOW)
                                .restrictedChanges(request)))
                        .forEach(records -> deliver(requester, records.values().stream()));
                organizations.stream()
                        .map(holder -> holder.read(session -> new MissingKeyAndContentProvider(
                                        holder.self(), session, InMemoryConsortium.NOW)
                                .escrowCopies(request)))
                        .forEach(records -> deliver(requester, records.values().stream()));
            }
        }
    }

    private static void deliver(MemberNode requester, Stream<List<Event>> records) {
        records.forEach(events -> {
            DecodedKafkaRecord record =
                    new DecodedKafkaRecord(new Position(Topic.KEYS, 0, 0), InMemoryConsortium.NOW, events);
            requester.write(session -> new KeyRecoveryReceiver(requester.self(), session, Instant.now())
                    .importData(record, requester.reviewer()));
        });
    }
}
