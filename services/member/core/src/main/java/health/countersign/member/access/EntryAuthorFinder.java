package health.countersign.member.access;

import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Participant;
import health.countersign.store.entry.RevisedEntryFinder;
import health.countersign.store.entry.RevisedEntryFinder.SignedVersion;
import health.countersign.store.ledger.RestrictedChangeTable;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the members that signed the versions of a card's entries. Only the versions that the caller may read count. An
 * instance caches its lookups, so it serves only one request.
 */
public final class EntryAuthorFinder {
    private final ResourceAccessPolicy access;
    private final CardId card;
    private final Map<String, List<SignedVersion>> versionsByEntry;
    private final Set<ChangeId> restricted;
    private final List<String> ids;

    /** The bodies are read on first use, because only a caller with limited access needs them. */
    private Map<SignedVersion, Bytes> bodies;

    /** Creates a finder for the entries with the given distinct ids. Its cost does not grow with the card. */
    public EntryAuthorFinder(ResourceAccessPolicy access, CardId card, List<String> ids) {
        this.access = access;
        this.card = card;
        this.ids = List.copyOf(ids);
        this.versionsByEntry = new RevisedEntryFinder(access.session())
                .versions(card, ids).stream().collect(Collectors.groupingBy(each -> each.type() + "/" + each.id()));
        this.restricted = versionsByEntry.isEmpty() ? Set.of() : new RestrictedChangeTable(access.session()).of(card);
    }

    /**
     * Returns the distinct authors of an entry, starting with the one that first recorded it. A restricted version does
     * not count for an entry that is no longer restricted, because that entry can be passed on to anyone.
     *
     * @param change the change that wrote the current or a pending version
     * @param author the author of that change, who is always in the result
     */
    public List<Participant> authorsOf(String type, String id, ChangeId change, Participant author) {
        List<SignedVersion> versions = versionsByEntry.getOrDefault(type + "/" + id, List.of());
        if (versions.stream().allMatch(version -> version.author().equals(author))) {
            return List.of(author);
        }
        Stream<Participant> earlier = versions.stream()
                .filter(version -> restricted.contains(change) || !restricted.contains(version.change()))
                .filter(this::isAllowed)
                .map(SignedVersion::author);
        return Stream.concat(earlier, Stream.of(author)).distinct().toList();
    }

    private boolean isAllowed(SignedVersion version) {
        if (access.allowsAll(version.type(), card)) {
            return true;
        }
        if (bodies == null) {
            bodies = new RevisedEntryFinder(access.session()).bodies(card, ids);
        }
        Bytes body = bodies.get(version);
        return body != null
                && access.allows(new AuthoredEntry(
                        card, version.type(), version.id(), version.author().member(), body));
    }
}
