package health.countersign.app.submit;

import static java.nio.charset.StandardCharsets.UTF_8;

import health.countersign.app.records.SourceEntry;
import health.countersign.domain.Digest;
import health.countersign.domain.Sha256;
import io.vertx.core.json.JsonArray;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The resources that are in memory and sent together, including everything that they reference. A part is normally a
 * whole group of related patients. A referenced resource comes before the resources that reference it.
 */
final class ImportPart {
    /** An estimate of the memory that an entry needs apart from its body, expressed in bytes of body. */
    private static final int ENTRY_OVERHEAD = 500;

    private final List<SourceResourceHistory> resources;
    private final IdentityHashMap<SourceEntry, Long> numbers;

    /**
     * Creates a part from its members.
     *
     * @param numbers the number of each entry in the {@link EntryStore}
     */
    ImportPart(Collection<SourceResourceHistory> members, IdentityHashMap<SourceEntry, Long> numbers) {
        this.resources = List.copyOf(withTargets(members));
        this.numbers = numbers;
    }

    List<SourceResourceHistory> resources() {
        return resources;
    }

    long numberOf(SourceEntry entry) {
        return numbers.get(entry);
    }

    /** Returns a size in bytes to which the memory for sending this part is roughly proportional. */
    long weight() {
        return numbers.keySet().stream()
                .mapToLong(entry -> entry.body().length() + (long) ENTRY_OVERHEAD)
                .sum();
    }

    /** Returns a hash of all input that determines the requests for this part. */
    Digest digest() {
        Map<SourceResourceHistory, Integer> indexes = new HashMap<>();
        resources.forEach(resource -> indexes.put(resource, indexes.size()));
        MessageDigest digest = Sha256.newDigest();
        for (SourceResourceHistory resource : resources) {
            Map<String, Object> targets = new TreeMap<>();
            resource.targets.forEach((text, target) -> targets.put(text, indexes.get(target)));
            for (SourceEntry version : resource.versionsToSend()) {
                JsonArray context = JsonArray.of(
                        indexes.get(resource),
                        resource.scope,
                        version.fullUrl(),
                        targets,
                        version.body().length());
                digest.update(context.encode().getBytes(UTF_8));
                digest.update(version.body().array());
            }
        }
        return Digest.ofBytes(digest.digest());
    }

    /** Returns the given resources, each preceded by all resources that it references. */
    static Set<SourceResourceHistory> withTargets(Collection<SourceResourceHistory> members) {
        Set<SourceResourceHistory> ordered = new LinkedHashSet<>();
        members.forEach(member -> collect(member, ordered));
        return ordered;
    }

    /** The traversal is iterative, because a long chain of references could overflow the stack. */
    private static void collect(SourceResourceHistory from, Set<SourceResourceHistory> ordered) {
        Deque<SourceResourceHistory> path = new ArrayDeque<>(List.of(from));
        Map<SourceResourceHistory, Iterator<SourceResourceHistory>> remaining = new HashMap<>();
        while (!path.isEmpty()) {
            SourceResourceHistory item = path.peek();
            Iterator<SourceResourceHistory> targets =
                    remaining.computeIfAbsent(item, key -> item.targets.values().iterator());
            if (ordered.contains(item) || !targets.hasNext()) {
                ordered.add(path.pop());
            } else {
                SourceResourceHistory target = targets.next();
                if (!remaining.containsKey(target) && !ordered.contains(target)) {
                    path.push(target);
                }
            }
        }
    }
}
