package health.countersign.consortium.amendment;

import health.countersign.consortium.founding.FoundingException;
import health.countersign.consortium.founding.MemberFile;
import health.countersign.consortium.keys.DefaultBatchSignaturePolicy;
import health.countersign.consortium.keys.DefaultCardPartySelector;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.consortium.keys.PlannedFoundingMember;
import health.countersign.domain.AgreedKafkaCluster;
import health.countersign.domain.Amendment;
import health.countersign.domain.Amendment.Contact;
import health.countersign.domain.BlockchainTrustAnchor;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.ConsortiumVersion;
import health.countersign.domain.EndorsementPolicy;
import health.countersign.domain.Epoch;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.Role;
import health.countersign.domain.Section;
import health.countersign.domain.SectionAccessRules;
import health.countersign.domain.SharingTerm;
import health.countersign.ledger.AmendmentContentValidator;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Builds an amendment (a new version of the consortium's members, keys and policies) from the edits that an
 * administrator requests.
 */
public final class AmendmentBuilder {
    private final Epoch before;
    private final Map<OrganizationId, Organization> members = new TreeMap<>();
    private final Map<OrganizationId, Contact> contacts = new TreeMap<>();
    private final Map<Section, SectionAccessRules> sections = new EnumMap<>(Section.class);
    private final Map<OrganizationId, List<OrganizationId>> partners = new TreeMap<>();
    private final Set<OrganizationId> withStatedPartners = new HashSet<>();
    private boolean withPartners;
    private boolean useDefaultPartners;
    private boolean enablesFeatures;
    private boolean hidesWithheld;
    private Optional<SharingTerm> sharing;
    private Optional<EndorsementPolicy> sealPolicy = Optional.empty();
    private Optional<BlockchainTrustAnchor> chain;
    private Optional<AgreedKafkaCluster> kafka = Optional.empty();

    public AmendmentBuilder(Epoch before) {
        this.before = before;
        before.document().organizations().forEach(member -> members.put(member.id(), member));
        sections.putAll(before.document().sections());
        partners.putAll(before.document().partners());
        withPartners = !partners.isEmpty();
        chain = before.chain();
        sharing = before.sharing();
        enablesFeatures = before.usesOriginalProtocol();
        hidesWithheld = !before.announcesWithheldEntries();
    }

    /**
     * Fails if the consortium {@linkplain Epoch#usesOriginalProtocol uses the original protocol}. Its first amendment
     * must enable the protocol features, and may otherwise only remove members.
     */
    public void requireFirstAmendment() {
        if (before.usesOriginalProtocol()) {
            throw new FoundingException("this consortium was founded without protocol features, so"
                    + " the first amendment cannot include changes that add members, replace keys, move"
                    + " Kafka or change the ledger's validators. It can change section access, policies or"
                    + " partners only if it also removes a member. Its purpose is to confirm that"
                    + " all members have upgraded their software. Run 'consortium amend' without"
                    + " options first, then make your changes in a second amendment");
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

    /**
     * Removes a member. Also removes it from every other member's partners (the organizations with which that member
     * shares new cards).
     */
    public void remove(OrganizationId id) {
        members.remove(member(id).id());
        partners.remove(id);
        partners.replaceAll((member, others) ->
                others.stream().filter(other -> !other.equals(id)).toList());
    }

    /** Sets a member's partners: the organizations that become parties of the cards that this member creates. */
    public void partners(OrganizationId member, List<OrganizationId> others) {
        partners.put(member, List.copyOf(others));
        withStatedPartners.add(member);
        withPartners = true;
    }

    /**
     * Assigns default partners to every member that has too few partners to get a new card approved. A member's
     * partners are the organizations with which it shares the cards that it creates.
     */
    public void useDefaultPartners() {
        useDefaultPartners = true;
        withPartners = true;
    }

    /**
     * Removes all partner lists, so that every member becomes a party of every new card. A partner list names the
     * organizations with which one member shares the cards that it creates.
     */
    public void clearPartners() {
        partners.clear();
        withPartners = false;
    }

    /**
     * Returns a member as it will be after this amendment, including the edits made so far.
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

    /**
     * Enables all protocol features that this release supports. Only the first amendment of a consortium without
     * features does so by default, because a member that has not upgraded cannot follow such an amendment. That first
     * amendment never enables {@link ProtocolFeature#RELATIONSHIPS}, nor {@link ProtocolFeature#ADMISSION}, which
     * relies on it.
     */
    public void enableSupportedFeatures() {
        enablesFeatures = true;
    }

    /** Sets whether services hide from their users that restricted entries of a card are withheld from them. */
    public void hideWithheldEntries(boolean hide) {
        hidesWithheld = hide;
    }

    /**
     * Sets the term under which a card's parties follow the patient. Setting a term also gives default partners to the
     * members that have none, because every medical member would otherwise share every card.
     */
    public void sharing(Optional<SharingTerm> term) {
        sharing = term;
        if (term.isPresent()) {
            useDefaultPartners();
        }
    }

    public void seal(EndorsementPolicy policy) {
        sealPolicy = Optional.of(policy);
    }

    public void chain(BlockchainTrustAnchor validators) {
        requireFirstAmendment();
        chain = Optional.of(validators);
    }

    /** Moves the consortium to another Kafka cluster. */
    public void moveTo(AgreedKafkaCluster cluster) {
        requireFirstAmendment();
        kafka = Optional.of(cluster);
    }

    /**
     * Sets a section's writer roles, reader roles and approval policy. Omitted values stay unchanged. All three are
     * required for a section that is not yet configured.
     */
    public void terms(
            Section section,
            Optional<Set<Role>> writers,
            Optional<Set<Role>> readers,
            Optional<EndorsementPolicy> policy) {
        Optional<SectionAccessRules> old = Optional.ofNullable(sections.get(section));
        Supplier<FoundingException> missingTerms = () -> new FoundingException(
                "section %s is not configured yet; specify its writers, readers and policy".formatted(section.wire()));
        sections.put(
                section,
                new SectionAccessRules(
                        writers.or(() -> old.map(SectionAccessRules::writers)).orElseThrow(missingTerms),
                        readers.or(() -> old.map(SectionAccessRules::readers)).orElseThrow(missingTerms),
                        policy.or(() -> old.map(SectionAccessRules::policy)).orElseThrow(missingTerms)));
    }

    /** Builds the unsigned amendment (the next version of the consortium's members and policies). */
    public Amendment build() {
        Stream<String> added =
                Stream.of(ProtocolFeature.values()).filter(this::enables).map(ProtocolFeature::wire);
        List<String> features =
                Stream.concat(before.features().stream(), added).sorted().toList();
        if (enables(ProtocolFeature.RELATIONSHIPS)) {
            sections.computeIfPresent(Section.INSURANCE, (_, rules) -> FoundingTerms.forCoverages(rules));
        }
        Amendment amendment = new Amendment(
                document(), chain, features, List.copyOf(contacts.values()), hidesWithheld, kafka, List.of());
        AmendmentContentValidator.findViolation(before, amendment).ifPresent(flaw -> {
            if (members.size() == before.members().size()) {
                requireFirstAmendment();
            }
            throw new FoundingException("invalid amendment: " + flaw);
        });
        return amendment;
    }

    /** Relationships need a later amendment than the first, because the first cannot change a section's policy. */
    private boolean enables(ProtocolFeature feature) {
        boolean isTooEarly = (feature == ProtocolFeature.RELATIONSHIPS || feature == ProtocolFeature.ADMISSION)
                && before.usesOriginalProtocol();
        return enablesFeatures && !before.allows(feature) && !isTooEarly;
    }

    private ConsortiumDocument document() {
        ConsortiumDocument bare = withoutPartners();
        if (!withPartners) {
            return bare;
        }
        DefaultCardPartySelector assignment = new DefaultCardPartySelector(bare);
        Map<OrganizationId, List<OrganizationId>> lists = new TreeMap<>(partners);
        List<OrganizationId> lacking = assignment.blockedOpeners(lists).stream()
                .filter(member -> useDefaultPartners || (sharing.isPresent() && !withStatedPartners.contains(member)))
                .toList();
        if (!lacking.isEmpty()) {
            Map<OrganizationId, List<OrganizationId>> defaults = DefaultCardPartySelector.defaults(bare);
            lacking.forEach(member -> lists.put(member, defaults.get(member)));
        }
        try {
            return assignment.withPartners(lists);
        } catch (IllegalArgumentException invalid) {
            throw new FoundingException(
                    ("%s. A member's partners become parties of the cards that it creates. In this"
                                    + " amendment, list them with --partners, or assign default partners with"
                                    + " --usual-partners")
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
                            sealPolicy.orElseGet(this::defaultBatchSignaturePolicy),
                            old.ledger(),
                            Map.of())
                    .withSharing(sharing);
        } catch (IllegalArgumentException invalid) {
            throw new FoundingException(
                    ("an approval or seal policy would be invalid with the new list of members: %s."
                                    + " Change that policy in the same amendment")
                            .formatted(invalid.getMessage()),
                    invalid);
        }
    }

    /**
     * Returns the default policy for which members must seal a batch. The default applies if the administrator
     * specifies no policy.
     *
     * <p>Normally the current policy is kept. A new policy is computed from the new member list only if the current
     * policy is "a majority of all members" and the consortium now has at most {@code MAX_SIGNERS} members.
     */
    private EndorsementPolicy defaultBatchSignaturePolicy() {
        EndorsementPolicy old = before.document().sealPolicy();
        if (before.members().size() > DefaultBatchSignaturePolicy.MAX_SIGNERS
                || !old.equals(FoundingTerms.majority(before.members()))) {
            return old;
        }
        // Put new members last, so that existing members are preferred as batch signers. A new member cannot sign yet,
        // because its service is not running.
        return DefaultBatchSignaturePolicy.policyFor(members.values().stream()
                .sorted(Comparator.comparing(
                        member -> before.document().organization(member.id()).isEmpty()))
                .map(PlannedFoundingMember::of)
                .toList());
    }
}
