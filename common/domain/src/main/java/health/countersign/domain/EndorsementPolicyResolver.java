package health.countersign.domain;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Determines which organizations must approve a change under one version of the consortium document. Results are cached
 * for the common case: cards that are shared by all founding members. Thread-safe.
 */
public final class EndorsementPolicyResolver {
    private record Authorship(Section section, OrganizationId author) {}

    private final Epoch epoch;
    private final Map<Section, String> texts = new EnumMap<>(Section.class);
    private final Map<Authorship, ResolvedPolicy> cache = new ConcurrentHashMap<>();

    public EndorsementPolicyResolver(Epoch epoch) {
        this.epoch = epoch;
        epoch.document()
                .sections()
                .forEach((section, terms) -> texts.put(section, terms.policy().text()));
    }

    /**
     * Returns whether the approval policy stated in a change's header equals the current policy of the change's
     * section.
     */
    public boolean matchesPolicy(Header header) {
        return header.policy().equals(texts.get(header.section()));
    }

    /**
     * Determines which organizations must approve a change, by applying its section's policy to the card's parties.
     *
     * @throws UnsatisfiablePolicyException if the card's parties cannot satisfy the section's policy
     */
    public ResolvedPolicy resolve(Header header) {
        return header.parties().equals(Parties.ALL)
                        && header.erasure().isEmpty()
                        && header.substitute().isEmpty()
                        && header.relationship().isEmpty()
                        && !header.card().isCheck()
                        && !epoch.needsContentApproval(header)
                        && epoch.document().organization(header.author()).isPresent()
                ? cache.computeIfAbsent(new Authorship(header.section(), header.author()), key -> epoch.resolve(header))
                : epoch.resolve(header);
    }
}
