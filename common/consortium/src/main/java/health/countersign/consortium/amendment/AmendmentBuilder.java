package health.countersign.consortium.amendment;

import health.countersign.consortium.founding.FoundingException;
import health.countersign.consortium.founding.MemberFile;
import health.countersign.consortium.keys.Agreement;
import health.countersign.consortium.keys.BatchSignerDefaults;
import health.countersign.consortium.keys.Founder;
import health.countersign.consortium.keys.PartnerAssignment;
import health.countersign.domain.Amendment;
import health.countersign.domain.Amendment.Contact;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.ConsortiumVersion;
import health.countersign.domain.EndorsementPolicy;
import health.countersign.domain.Epoch;
import health.countersign.domain.LedgerChain;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.Role;
import health.countersign.domain.Section;
import health.countersign.domain.SectionTerms;
import health.countersign.ledger.AmendmentValidator;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Collects requested changes to the consortium and builds an amendment from them. */
public final class AmendmentBuilder {
    private final Epoch before;
    private final Map<OrganizationId, Organization> members = new TreeMap<>();
    private final Map<OrganizationId, Contact> contacts = new TreeMap<>();
    private final Map<Section, SectionTerms> sections = new EnumMap<>(Section.class);
    private final Map<OrganizationId, List<OrganizationId>> partners = new TreeMap<>();
    private boolean withPartners;
    private boolean useDefaultPartners;
    private Optional<EndorsementPolicy> sealPolicy = Optional.empty();
    private Optional<LedgerChain> chain;

    public AmendmentBuilder(Epoch before) {
        this.before = before;
        before.document().organizations().forEach(member -> members.put(member.id(), member));
        sections.putAll(before.document().sections());
        partners.putAll(before.document().partners());
        withPartners = !partners.isEmpty();
        chain = before.chain();
    }

    /** Fails unless the consortium has adopted its first amendment, which changes nothing. */
    public void requireFirstAmendment() {
        if (before.amendment().isEmpty()) {
            throw new FoundingException(
                    "the consortium has not adopted its first amendment, which changes nothing and proves"
                            + " that all members have upgraded; run 'consortium amend' without options");
        }
    }

    public void add(MemberFile newcomer) {
        requireFirstAmendment();
        OrganizationId id = newcomer.organization().id();
        if (members.putIfAbsent(id, newcomer.organization()) != null) {
            throw new FoundingException(id + " is already a member of the consortium");
        }
        contacts.put(id, newcomer.contact());
    }

    /** Removes a member, and also removes it from the partner lists of all other members. */
    public void remove(OrganizationId id) {
        members.remove(member(id).id());
        partners.remove(id);
        partners.replaceAll((member, others) ->
                others.stream().filter(other -> !other.equals(id)).toList());
    }

    /** Sets the partners with which a member opens its cards after the amendment. */
    public void partners(OrganizationId member, List<OrganizationId> others) {
        partners.put(member, List.copyOf(others));
        withPartners = true;
    }

    /** Assigns the default partners to every member that could not otherwise open a card. */
    public void useDefaultPartners() {
        useDefaultPartners = true;
        withPartners = true;
    }

    /** Removes all partner lists, so that every member is a party of every new card. */
    public void clearPartners() {
        partners.clear();
        withPartners = false;
    }

    /**
     * Returns a member as it would be after the amendment.
     *
     * @throws FoundingException if the organization is not a member
     */
    public Organization member(OrganizationId id) {
        return Optional.ofNullable(members.get(id))
                .orElseThrow(() -> new FoundingException(id + " is not a member of the consortium"));
    }

    public void rotateKeys(Organization.Keys keys, Contact contact) {
        Organization member = member(contact.organization());
        members.put(member.id(), new Organization(member.id(), member.name(), member.roles(), keys));
        contacts.put(member.id(), contact);
    }

    public void seal(EndorsementPolicy policy) {
        sealPolicy = Optional.of(policy);
    }

    public void chain(LedgerChain validators) {
        requireFirstAmendment();
        chain = Optional.of(validators);
    }

    /** Sets the terms of a section. Omitted values stay unchanged. A section without terms needs all three values. */
    public void terms(
            Section section,
            Optional<Set<Role>> writers,
            Optional<Set<Role>> readers,
            Optional<EndorsementPolicy> policy) {
        Optional<SectionTerms> old = Optional.ofNullable(sections.get(section));
        Supplier<FoundingException> missingTerms = () -> new FoundingException(
                "section %s has no terms yet; specify its writers, readers and policy".formatted(section.wire()));
        sections.put(
                section,
                new SectionTerms(
                        writers.or(() -> old.map(SectionTerms::writers)).orElseThrow(missingTerms),
                        readers.or(() -> old.map(SectionTerms::readers)).orElseThrow(missingTerms),
                        policy.or(() -> old.map(SectionTerms::policy)).orElseThrow(missingTerms)));
    }

    /** Builds the unsigned amendment. It enables all protocol features that this program supports. */
    public Amendment build() {
        List<String> features = Stream.concat(before.features().stream(), ProtocolFeature.supportedNames().stream())
                .distinct()
                .sorted()
                .toList();
        Amendment amendment = new Amendment(document(), chain, features, List.copyOf(contacts.values()), List.of());
        AmendmentValidator.findViolation(before, amendment).ifPresent(flaw -> {
            if (members.size() == before.members().size()) {
                requireFirstAmendment();
            }
            throw new FoundingException("invalid amendment: " + flaw);
        });
        return amendment;
    }

    private ConsortiumDocument document() {
        ConsortiumDocument bare = withoutPartners();
        if (!withPartners) {
            return bare;
        }
        PartnerAssignment assignment = new PartnerAssignment(bare);
        Map<OrganizationId, List<OrganizationId>> lists = new TreeMap<>(partners);
        if (useDefaultPartners) {
            Map<OrganizationId, List<OrganizationId>> defaults = PartnerAssignment.defaults(bare);
            assignment.blockedOpeners(lists).forEach(member -> lists.put(member, defaults.get(member)));
        }
        try {
            return assignment.withPartners(lists);
        } catch (IllegalArgumentException invalid) {
            throw new FoundingException(
                    "%s. Set the partners in the same amendment with --partners or --usual-partners"
                            .formatted(invalid.getMessage()),
                    invalid);
        }
    }

    private ConsortiumDocument withoutPartners() {
        ConsortiumDocument old = before.document();
        if (members.isEmpty()) {
            throw new FoundingException("a consortium must have at least one member");
        }
        try {
            return new ConsortiumDocument(
                    new ConsortiumVersion(old.version().id(), before.version() + 1),
                    Optional.of(old.hash()),
                    old.lanes(),
                    List.copyOf(members.values()),
                    sections,
                    sealPolicy.orElseGet(this::defaultSealPolicy),
                    old.ledger(),
                    Map.of());
        } catch (IllegalArgumentException invalid) {
            throw new FoundingException(
                    ("a policy would be invalid for the resulting members: %s."
                                    + " Change that policy in the same amendment")
                            .formatted(invalid.getMessage()),
                    invalid);
        }
    }

    /**
     * Returns the batch signature policy to use if none was set. A majority of all members is adjusted to the new
     * membership, unless there were already too many members. Any other policy stays unchanged.
     */
    private EndorsementPolicy defaultSealPolicy() {
        EndorsementPolicy old = before.document().sealPolicy();
        if (before.members().size() > BatchSignerDefaults.MAX_SIGNERS
                || !old.equals(Agreement.majority(before.members()))) {
            return old;
        }
        // New members come last, because their services are not running yet.
        return BatchSignerDefaults.policyFor(members.values().stream()
                .sorted(Comparator.comparing(
                        member -> before.document().organization(member.id()).isEmpty()))
                .map(Founder::of)
                .toList());
    }
}
