package health.countersign.domain;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The members between which a claim is settled. Only they and the provider's billing offices read and change the claim
 * and its money.
 *
 * @param payer empty for self-pay, and for a payer outside the consortium
 */
public record Relationship(OrganizationId provider, Optional<OrganizationId> payer) {
    /** The start of the name of a relationship's touch. */
    public static final String TOUCH_PREFIX = "relationship|";

    /** Returns the provider, and the payer if it is another member. */
    public List<OrganizationId> sides() {
        return Stream.concat(Stream.of(provider), payer.stream()).distinct().toList();
    }

    public boolean isPayer(OrganizationId member) {
        return payer.equals(Optional.of(member));
    }

    /** Returns the name of the item that every change of this relationship modifies. */
    public String touchName() {
        return TOUCH_PREFIX + provider.value() + "|"
                + payer.map(OrganizationId::value).orElse("");
    }

    /** Returns the touch key that puts the changes of this relationship on a card into one sequence. */
    public TouchKey touchKey(CardId card) {
        return TouchKey.reserved(card, touchName());
    }

    Object tree() {
        return JsonTrees.object(
                "provider",
                provider.value(),
                "payer",
                payer.map(OrganizationId::value).orElse(null));
    }

    static Relationship of(Object tree) {
        return StrictObjectReader.read(
                tree,
                fields -> new Relationship(
                        fields.value("provider", OrganizationId::new), fields.optional("payer", OrganizationId::new)));
    }
}
