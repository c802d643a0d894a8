package health.countersign.domain;

import java.util.List;

/**
 * What a change erases: its section, or its whole card. It has no content, and needs the approval of every holder.
 *
 * @param others holders that are no parties of the card, ascending
 */
public record Erasure(boolean wholeCard, List<OrganizationId> others) {

    public Erasure {
        others = Trees.ascending(others, "others");
    }

    Object tree() {
        return Trees.object("card", wholeCard, "others", Trees.list(others, OrganizationId::value));
    }

    static Erasure of(Object tree) {
        return Fields.read(
                tree, fields -> new Erasure(fields.bool("card"), fields.values("others", OrganizationId::new)));
    }
}
