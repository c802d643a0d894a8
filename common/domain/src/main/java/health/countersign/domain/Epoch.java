package health.countersign.domain;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rules that apply to a lane while one version of the consortium document (members and policies) is in force. An
 * epoch also gives access to all earlier versions. Immutable.
 */
public final class Epoch {
    private final ConsortiumDocument document;
    private final Optional<BlockchainTrustAnchor> chain;
    private final List<Epoch> earlier;
    private final Optional<Amendment> amendment;
    private final List<OrganizationId> members;
    private final Parties founders;
    private final Digest hash;

    private Epoch(
            ConsortiumDocument document,
            Optional<BlockchainTrustAnchor> chain,
            List<Epoch> earlier,
            Optional<Amendment> amendment) {
        this.document = document;
        this.hash = document.hash();
        this.chain = chain;
        this.earlier = List.copyOf(earlier);
        this.amendment = amendment;
        this.members = document.organizations().stream().map(Organization::id).toList();
        this.founders = earlier.isEmpty() ? Parties.of(members) : earlier.get(0).founders;
    }

    /** Returns the founding epoch of a consortium. */
    public static Epoch first(Consortium consortium) {
        return new Epoch(consortium.document(), consortium.chain(), List.of(), Optional.empty());
    }

    /**
     * Returns the epoch for the first version of the consortium document, with an empty {@link #chain()}. Use this when
     * the blockchain's id and signing nodes are not needed.
     */
    public static Epoch first(ConsortiumDocument document) {
        return new Epoch(document, Optional.empty(), List.of(), Optional.empty());
    }

    /** Returns the epoch that results from an amendment. The caller is responsible for validating the amendment. */
    public Epoch next(Amendment next) {
        return new Epoch(next.document(), next.chain(), all(), Optional.of(next));
    }

    public ConsortiumDocument document() {
        return document;
    }

    /**
     * Returns the hash of the document. It is cached, because computing it takes milliseconds with hundreds of members.
     */
    public Digest hash() {
        return hash;
    }

    public long version() {
        return document.version().version();
    }

    /**
     * Returns the blockchain's id and the nodes that sign its blocks. Returns empty if the ledger cannot prove that a
     * transaction was committed.
     */
    public Optional<BlockchainTrustAnchor> chain() {
        return chain;
    }

    /** Returns the amendment that started this epoch, or empty for the first epoch. */
    public Optional<Amendment> amendment() {
        return amendment;
    }

    /** Returns all amendments since the founding, in order. */
    public List<Amendment> amendments() {
        return all().stream().flatMap(epoch -> epoch.amendment.stream()).toList();
    }

    /** Returns all epochs from the first to this one. */
    public List<Epoch> all() {
        return Stream.concat(earlier.stream(), Stream.of(this)).toList();
    }

    /** Returns the epoch with the given version, if it is this epoch or an earlier one. */
    public Optional<Epoch> at(ConsortiumVersion version) {
        return version.equals(document.version())
                ? Optional.of(this)
                : earlier.stream()
                        .filter(epoch -> epoch.document.version().equals(version))
                        .findFirst();
    }

    /** Returns the names of the enabled protocol features. */
    public List<String> features() {
        return amendment.map(Amendment::features).orElse(document.features());
    }

    /** Returns the names of the supported protocol features that are not enabled. */
    public List<String> missingFeatures() {
        return ProtocolFeature.supportedNames().stream()
                .filter(name -> !features().contains(name))
                .toList();
    }

    /**
     * Returns whether the consortium was founded without protocol features and has not been amended. Releases before
     * 0.6.0 founded every consortium that way. Stricter rules apply to its batches and to its first amendment.
     */
    public boolean usesOriginalProtocol() {
        return amendment.isEmpty() && document.features().isEmpty();
    }

    public boolean allows(ProtocolFeature feature) {
        return features().contains(feature.wire());
    }

    /** Returns whether the consortium has enabled both protocol features that confidential claims need. */
    public boolean allowsConfidentialClaims() {
        return allows(ProtocolFeature.RESTRICTIONS) && allows(ProtocolFeature.CONFIDENTIAL_CLAIMS);
    }

    /** Returns whether a paused card accepts the responses and payments for its earlier claims. */
    public boolean allowsSettlementsWhilePaused() {
        return allows(ProtocolFeature.RESTRICTIONS) && allows(ProtocolFeature.CHECKS);
    }

    /** Returns the term under which a card's parties follow the patient, or empty if partner lists decide. */
    public Optional<SharingTerm> sharing() {
        return document.sharing();
    }

    /** Returns whether services tell their users that restricted entries of a card are withheld from them. */
    public boolean announcesWithheldEntries() {
        return amendment.filter(Amendment::hidesWithheld).isEmpty();
    }

    /** Returns the Kafka cluster of the latest move, or empty if no amendment has named a cluster. */
    public Optional<AgreedKafkaCluster> kafkaCluster() {
        return amendments().stream().flatMap(each -> each.kafka().stream()).reduce((before, after) -> after);
    }

    /** Returns the members, in ascending order. */
    public List<OrganizationId> members() {
        return members;
    }

    /**
     * Looks up a current or former member. For a former member, returns its details from the last epoch in which it was
     * a member.
     */
    public Optional<Organization> currentOrFormerMember(OrganizationId id) {
        Optional<Organization> found = document.organization(id);
        for (int i = earlier.size() - 1; i >= 0 && found.isEmpty(); i--) {
            found = earlier.get(i).document.organization(id);
        }
        return found;
    }

    /** Returns the {@code Parties} value that shares a new card with all current members. */
    public Parties allMemberParties() {
        return members().stream().allMatch(founders::isListedOrHasNoList) ? Parties.ALL : Parties.of(members());
    }

    /**
     * Returns a card's parties as an explicit list. If the card does not list its parties, they default to the
     * consortium's founding members. That default does not include members that joined later.
     */
    public Parties explicitParties(Parties parties) {
        return parties.listed().isPresent() ? parties : founders;
    }

    /**
     * Returns whether the organization is one of the given parties of a card. The result can be true even if the
     * organization is no longer a member of the consortium.
     */
    public boolean isParty(Parties parties, OrganizationId organization) {
        return explicitParties(parties).isListedOrHasNoList(organization);
    }

    /** Returns those of the given parties that are current members, in ascending order. */
    public List<OrganizationId> members(Parties parties) {
        return members().stream()
                .filter(explicitParties(parties)::isListedOrHasNoList)
                .toList();
    }

    /**
     * Returns those of the given parties that are current members and are allowed to read the section, in ascending
     * order.
     */
    public List<OrganizationId> readers(Section section, Parties parties) {
        return document.readers(section, explicitParties(parties));
    }

    /**
     * Returns the union of a card's parties and the given readers. Readers are organizations that the patient has
     * allowed to read the card.
     */
    public Parties withReaders(Parties parties, List<OrganizationId> readers) {
        return readers.isEmpty()
                ? parties
                : Parties.of(Stream.concat(explicitParties(parties).listed().orElseThrow().stream(), readers.stream())
                        .distinct()
                        .toList());
    }

    /**
     * Returns the recipients of a change: the card's parties, plus any organizations that can read the card with the
     * patient's consent.
     */
    public Parties addressees(Header header) {
        return withReaders(header.parties(), header.readers());
    }

    /**
     * Returns the members that hold a copy of the data that the given change erases, in ascending order. The change's
     * author is included. The list is empty if the change is not an erasure.
     */
    public List<OrganizationId> holders(Header header) {
        return header.erasure().stream()
                .flatMap(erasure -> members.stream()
                        .filter(member -> erasure.others().contains(member)
                                || (isParty(header.parties(), member)
                                        && (erasure.wholeCard() || document.reads(member, header.section())))))
                .toList();
    }

    /**
     * Returns whether a party may write a section of a card. On a patient's card, this depends on the party's roles. A
     * provider directory has only the identity section, and only its owner writes it.
     * A check has only that section too.
     */
    public boolean mayWrite(OrganizationId author, CardId card, Section section) {
        if (card.isDirectory() && allows(ProtocolFeature.DIRECTORY)) {
            return card.equals(CardId.directoryOf(author))
                    && section == Section.IDENTITY
                    && document.reads(author, section);
        }
        if (holdsCheck(card)) {
            return section == Section.IDENTITY && document.reads(author, section);
        }
        return document.writes(author, section) || isLimitedWriter(author, section);
    }

    /**
     * Returns whether the author of a change may write it. In a relationship, that includes former parties. Only a
     * patient's card has relationships.
     */
    public boolean mayWrite(Header header) {
        return header.relationship().isPresent()
                ? document.reads(header.author(), header.section())
                        && !header.card().isDirectory()
                        && !header.card().isCheck()
                : mayWrite(header.author(), header.card(), header.section())
                        && isParty(header.parties(), header.author());
    }

    /** Returns whether the changes to a section, other than Coverages and erasures, need a {@link Relationship}. */
    public boolean hasRelationships(Section section) {
        return section.holdsClaims() && allows(ProtocolFeature.RELATIONSHIPS);
    }

    /** Returns whether a change needs its section to have keys. A section with only relationships never gets any. */
    public boolean needsSectionKeys(Header header) {
        return header.relationship().isEmpty() && !(header.erasure().isPresent() && hasRelationships(header.section()));
    }

    private boolean holdsCheck(CardId card) {
        return card.isCheck() && allows(ProtocolFeature.CHECKS);
    }

    /**
     * Returns whether a member may write a section only because of {@link ProtocolFeature#ROLES}. Reviewers limit such
     * a member to certain entries.
     */
    public boolean isLimitedWriter(OrganizationId author, Section section) {
        Set<Role> roles = switch (section) {
            case BILLING -> Set.of(Role.MEDICAL, Role.INSURANCE);
            case INSURANCE -> Set.of(Role.MEDICAL, Role.BILLING);
            default -> Set.of();
        };
        return allows(ProtocolFeature.ROLES)
                && !document.writes(author, section)
                && document.reads(author, section)
                && document.organization(author).orElseThrow().roles().stream().anyMatch(roles::contains);
    }

    /** Returns whether the organization is allowed to approve or refuse the change. */
    public boolean mayRespond(Header header, OrganizationId organization) {
        if (header.relationship().isPresent()) {
            return !organization.equals(header.author())
                    && new RelationshipRules(this).mayRespond(header, organization);
        }
        boolean holds = header.erasure()
                .filter(erasure -> erasure.others().contains(organization))
                .isPresent();
        return !organization.equals(header.author()) && (holds || isParty(approvers(header), organization));
    }

    private Parties approvers(Header header) {
        return withReaders(header.parties(), header.substitute().stream().toList());
    }

    /**
     * Returns the organizations that receive a section's keys on a card with the given parties. The result maps each
     * organization to its public encryption key.
     */
    public Map<OrganizationId, PublicKey> audience(Section section, Parties parties) {
        return readers(section, parties).stream()
                .collect(Collectors.toMap(
                        id -> id,
                        id -> document.organization(id).orElseThrow().keys().wrapping()));
    }

    /**
     * Determines which organizations must approve a change. The result depends on the section, on the organizations
     * that share the card, and on the author.
     *
     * @throws UnsatisfiablePolicyException if those organizations cannot satisfy the section's policy, or if the change
     *     could be approved without any approver that is allowed to read the section
     */
    public ResolvedPolicy resolve(Section section, Parties parties, OrganizationId author) {
        return document.resolve(section, explicitParties(parties), author);
    }

    /**
     * Determines which organizations must approve a change. An erasure needs the approval of every other member that
     * has a copy of the data. Any other change follows its section's policy. Some changes also
     * {@linkplain #needsContentApproval need the approval of a reader}. A check and a change with a
     * relationship have their own policies.
     *
     * @throws UnsatisfiablePolicyException if the policy cannot be satisfied
     */
    public ResolvedPolicy resolve(Header header) {
        if (holdsCheck(header.card())) {
            return CheckPolicy.resolve(this, header);
        }
        if (header.relationship().isPresent()) {
            return new RelationshipRules(this).resolve(header);
        }
        if (header.erasure().isEmpty()) {
            ResolvedPolicy policy = resolve(header.section(), approvers(header), header.author());
            return needsContentApproval(header) ? withContentApproval(policy, header) : policy;
        }
        List<ResolvedPolicy> others = holders(header).stream()
                .filter(holder -> !holder.equals(header.author()))
                .<ResolvedPolicy>map(ResolvedPolicy.Single::new)
                .toList();
        if (others.isEmpty()) {
            throw new UnsatisfiablePolicyException(header.section(), header.author());
        }
        return new ResolvedPolicy.Threshold(others.size(), others);
    }

    /**
     * Returns whether a party in a change's audience must approve it. This applies to a confidential claim, and with
     * {@link ProtocolFeature#CHECKS} to every restricted billing or insurance change.
     */
    boolean needsContentApproval(Header header) {
        return header.isConfidentialClaim() || (header.isPayerRestricted() && allows(ProtocolFeature.CHECKS));
    }

    private ResolvedPolicy withContentApproval(ResolvedPolicy policy, Header header) {
        List<OrganizationId> readers = readers(header.section(), header.parties()).stream()
                .filter(reader -> !reader.equals(header.author()) && !header.isWithheldFrom(reader))
                .toList();
        if (readers.isEmpty()) {
            throw new UnsatisfiablePolicyException(header.section(), header.author());
        }
        if (!policy.reachableWithout(Set.copyOf(readers))) {
            return policy;
        }
        List<ResolvedPolicy> any =
                readers.stream().<ResolvedPolicy>map(ResolvedPolicy.Single::new).toList();
        return new ResolvedPolicy.Threshold(2, List.of(policy, new ResolvedPolicy.Threshold(1, any)));
    }

    /** Returns whether the endorsement policy of a change can be satisfied. */
    public boolean canApprove(Header header) {
        return isSatisfiable(() -> resolve(header));
    }

    /** Returns whether the parties of a card can satisfy the section's policy for a change by the given author. */
    public boolean canApprove(Section section, Parties parties, OrganizationId author) {
        return isSatisfiable(() -> resolve(section, parties, author));
    }

    private static boolean isSatisfiable(Runnable resolution) {
        try {
            resolution.run();
            return true;
        } catch (UnsatisfiablePolicyException unsatisfiable) {
            return false;
        }
    }

    /**
     * Returns whether a card with the given parties could ever get a change to this section approved. This requires one
     * party that is allowed to write the section, and enough other parties to approve that party's changes.
     */
    public boolean canBeWritten(Section section, Parties parties) {
        return members(parties).stream()
                .anyMatch(author -> document.writes(author, section) && canApprove(section, parties, author));
    }

    /**
     * Returns whether a change has become invalid because the consortium was amended after the change was created. It
     * is invalid if an amendment had any of these effects:
     *
     * <ul>
     *   <li>The author has a new key or is no longer allowed to write to the section.
     *   <li>The section's approval policy is different or can no longer be satisfied.
     *   <li>A party has gained or lost read access to the section.
     *   <li>The change is restricted, and an organization in its audience has left or has a new encryption key.
     *   <li>Section keys that the change creates would now have to be wrapped for different recipients.
     *   <li>The section has got relationships.
     * </ul>
     */
    public boolean invalidates(Header header) {
        return at(header.consortium())
                .filter(origin -> origin.version() < version())
                .filter(origin -> !approvalKey(header.author()).equals(origin.approvalKey(header.author()))
                        || !mayWrite(header)
                        || hasRelationships(header.section()) != origin.hasRelationships(header.section())
                        || !policy(header.section()).equals(origin.policy(header.section()))
                        || !canApprove(header)
                        || !restrictedAudience(header).equals(origin.restrictedAudience(header))
                        || (header.createsKeys()
                                && !audience(header.section(), addressees(header))
                                        .equals(origin.audience(header.section(), addressees(header))))
                        || members(header.parties()).stream()
                                .anyMatch(party -> document.reads(party, header.section())
                                        != origin.document.reads(party, header.section())))
                .isPresent();
    }

    /**
     * Returns the key with which a member signs proposals and review responses, or empty if the organization is not a
     * member.
     */
    public Optional<PublicKey> approvalKey(OrganizationId organization) {
        return document.organization(organization).map(member -> member.keys().approval());
    }

    private Map<OrganizationId, PublicKey> restrictedAudience(Header header) {
        return header.audience()
                .map(restricted -> audience(header.section(), Parties.of(restricted.members())))
                .orElse(Map.of());
    }

    private Optional<EndorsementPolicy> policy(Section section) {
        return document.terms(section).map(SectionAccessRules::policy);
    }
}
