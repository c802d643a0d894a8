package health.countersign.member.keyrecovery;

import health.countersign.consortium.keys.OnlinePrivateKeys;
import health.countersign.domain.Backoff;
import health.countersign.domain.BoundedMap;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Epoch;
import health.countersign.domain.KeyRequest;
import health.countersign.domain.Signature;
import health.countersign.member.identity.LocalMember;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.MissingContentTable;
import health.countersign.store.ledger.MissingContentTable.MissingContent;
import health.countersign.store.ledger.RestrictedChangeTable;
import health.countersign.store.proposal.ContentState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Decides when this organization asks other organizations for missing keys and change contents. Each poll scans one
 * page of the changes whose content is missing. Content is requested only if two polls in a row find it missing,
 * because it often arrives without a request. Unsuccessful requests are repeated with exponential backoff.
 */
final class MissingContentRequestScheduler {
    private static final int PAGE_SIZE = 1_000;
    private static final Backoff RETRY_POLLS = Backoff.doubling(12, 3_072);
    private static final int MAX_SECTIONS = 50_000;
    private static final Signature UNSIGNED = Signature.of(new byte[64]);

    /**
     * The retry state of a request for a card section's missing data.
     *
     * @param attempts the number of unsuccessful requests so far
     * @param nextPoll the number of the first polling cycle in which the request can be repeated
     */
    private record RetryState(int attempts, long nextPoll) {}

    private final LocalMember self;
    private final Map<KeyRequestRecordKey, RetryState> retries = BoundedMap.lru(MAX_SECTIONS);
    private List<MissingContent> candidates = List.of();
    private Optional<ChangeId> last = Optional.empty();
    private long poll;
    private long version = 1;

    MissingContentRequestScheduler(LocalMember self) {
        this.self = self;
    }

    /**
     * Returns the requests for missing keys and contents that should be sent now. Only one thread calls this method at
     * a time.
     */
    synchronized List<KeyRequest> dueRequests(SqlSession session) {
        poll++;
        Epoch epoch = self.epoch();
        if (epoch.version() > version) {
            version = epoch.version();
            retries.clear(); // Repeat all requests now, because other members ignore requests made in an earlier epoch.
        }
        Optional<OnlinePrivateKeys> own = self.keys(epoch);
        if (own.isEmpty()) {
            return List.of();
        }
        MissingContentTable missing = new MissingContentTable(session);
        Map<String, List<MissingContent>> sections = new TreeMap<>();
        candidates.stream()
                .filter(candidate -> candidate.reason() != ContentState.DAMAGED)
                .filter(candidate -> missing.contains(candidate.change()))
                .forEach(candidate -> sections.computeIfAbsent(keyOf(candidate).key(), key -> new ArrayList<>())
                        .add(candidate));
        candidates = missing.after(last, PAGE_SIZE);
        last = candidates.size() < PAGE_SIZE
                ? Optional.empty()
                : Optional.of(candidates.get(PAGE_SIZE - 1).change());
        return sections.values().stream()
                .map(ofSection -> request(session, ofSection, epoch, own.get()))
                .flatMap(Optional::stream)
                .toList();
    }

    /**
     * Resets the backoff for requesting the missing data of the given card sections. Call this method when some of that
     * data arrives, so that the rest is requested without delay.
     */
    synchronized void resetBackoff(Collection<KeyRequestRecordKey> sections) {
        retries.keySet().removeAll(sections);
    }

    private Optional<KeyRequest> request(
            SqlSession session, List<MissingContent> ofSection, Epoch epoch, OnlinePrivateKeys own) {
        KeyRequestRecordKey requestKey = keyOf(ofSection.get(0));
        RetryState before = retries.getOrDefault(requestKey, new RetryState(0, poll));
        if (poll < before.nextPoll()) {
            return Optional.empty();
        }
        long backoff = RETRY_POLLS.delay(before.attempts());
        retries.put(requestKey, new RetryState(before.attempts() + 1, poll + backoff));
        // The key of a restricted change is sent only with its content, so request that content even if it is stored.
        Set<ChangeId> restricted = new RestrictedChangeTable(session).withOwnKey(requestKey.card());
        List<ChangeId> contents = ofSection.stream()
                .filter(missing ->
                        missing.reason() == ContentState.UNAVAILABLE || restricted.contains(missing.change()))
                .map(MissingContent::change)
                .sorted()
                .limit(KeyRequest.MAX_CONTENTS)
                .toList();
        Function<Signature, KeyRequest> request = signature -> new KeyRequest(
                epoch.document().version(),
                requestKey.card(),
                requestKey.section(),
                requestKey.reader(),
                contents,
                before.attempts(),
                signature);
        return Optional.of(request.apply(self.sign(own, request.apply(UNSIGNED).signedBytes())));
    }

    private KeyRequestRecordKey keyOf(MissingContent missing) {
        return new KeyRequestRecordKey(missing.card(), missing.section(), self.id());
    }
}
