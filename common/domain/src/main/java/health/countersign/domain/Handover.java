package health.countersign.domain;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The part of a change that gives a card a new list of parties. Parties are the organizations that share the card. Such
 * a change needs approval from the old parties, not the new ones.
 *
 * @param parties the new parties, in ascending order; never empty
 * @param history whether the new parties are allowed to read the card's earlier changes; see {@link HistoryScope}
 * @param substitute the only added party, if the handover rescues a card whose other approvers are unavailable. It
 *     counts as an old party when this handover is approved
 */
public record Handover(List<OrganizationId> parties, boolean history, Optional<OrganizationId> substitute) {
    private static final String SUBSTITUTE = "substitute";

    public Handover {
        parties = JsonTrees.ascending(parties, "parties");
        if (parties.isEmpty()) {
            throw new IllegalArgumentException(
                    "a handover (a change to a card's parties) must name at least one party");
        }
    }

    /** Creates a handover that the old parties approve. */
    public Handover(List<OrganizationId> parties, boolean history) {
        this(parties, history, Optional.empty());
    }

    Object tree() {
        Map<String, Object> tree =
                JsonTrees.object("parties", JsonTrees.list(parties, OrganizationId::value), "history", history);
        substitute.ifPresent(member -> tree.put(SUBSTITUTE, member.value()));
        return tree;
    }

    static Handover of(Object tree) {
        return StrictObjectReader.read(
                tree,
                fields -> new Handover(
                        fields.values("parties", OrganizationId::new),
                        fields.bool("history"),
                        fields.has(SUBSTITUTE)
                                ? Optional.of(fields.value(SUBSTITUTE, OrganizationId::new))
                                : Optional.empty()));
    }
}
