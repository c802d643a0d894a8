package health.countersign.lab.leak;

import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Tracks the canaries (unique marker values) of a test run, and which organizations may read each one. To read a
 * canary, an organization must be a party of the canary's card, and must have read access to the canary's section.
 */
public final class CanaryRegistry {
    private final ConsortiumDocument document;
    private final List<Secret> secrets = new ArrayList<>();
    private final Set<String> all = new HashSet<>();
    private int counter = 90_000;

    private record Secret(String text, Section section, Parties parties) {}

    public CanaryRegistry(ConsortiumDocument document) {
        this.document = document;
    }

    /**
     * Creates a canary (a unique marker value) for a section of a card that has the given parties. Only parties that
     * may read the section are allowed to see the canary.
     */
    public String create(Section section, Parties parties) {
        String text = create();
        secrets.add(new Secret(text, section, parties));
        return text;
    }

    /**
     * Creates a unique marker value for use outside of card content. When a test sends the value to a service, the
     * value must not leak from that service.
     */
    public String create() {
        String text = "Kanarie%05dqzj".formatted(++counter);
        all.add(text);
        return text;
    }

    /**
     * Registers the canaries (unique marker values) of a Bundle. All members are assumed to be parties of the Bundle's
     * card.
     */
    public void add(CanaryBundle bundle) {
        for (Section section : Section.values()) {
            bundle.texts(section).forEach(text -> secrets.add(new Secret(text, section, Parties.ALL)));
        }
        add(bundle.canaries());
    }

    /**
     * Registers strings that must never appear as plaintext in Kafka, on the ledger or in other shared data. The
     * strings are registered without a list of the organizations that may read them.
     */
    public void add(Collection<String> texts) {
        all.addAll(texts);
    }

    /** Returns a scanner for all canaries. */
    public CanaryScanner scanner() {
        return new CanaryScanner(all);
    }

    /** Returns a scanner for the canaries that an organization may not read. */
    public CanaryScanner forbiddenTo(OrganizationId reader) {
        return new CanaryScanner(secrets.stream()
                .filter(secret -> !reads(reader, secret.section(), secret.parties()))
                .map(Secret::text)
                .toList());
    }

    /** Returns whether an organization may read a section of a card. */
    public boolean reads(OrganizationId reader, Section section, Parties parties) {
        return isParty(reader, parties) && document.reads(reader, section);
    }

    /**
     * Returns whether an organization may request a citation from a section of a card. A citation is an excerpt of an
     * entry, with proof that the excerpt is authentic. The requester must either be allowed to read the section, or be
     * a party of the card that is allowed to write insurance claims.
     */
    public boolean mayCite(OrganizationId requester, Section section, Parties parties) {
        return reads(requester, section, parties)
                || (isParty(requester, parties) && document.writes(requester, Section.BILLING));
    }

    /**
     * Returns whether an organization is one of a card's parties. An organization that is not a member of the
     * consortium is never a party.
     */
    public boolean isParty(OrganizationId reader, Parties parties) {
        return document.organization(reader).isPresent() && parties.isListedOrHasNoList(reader);
    }
}
