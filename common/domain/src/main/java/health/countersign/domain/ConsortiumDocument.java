package health.countersign.domain;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The agreement between the member organizations. It lists the members and their keys, the number of lanes, and who
 * must seal a batch. For each section, it defines who is allowed to write and read, and who must approve a change.
 *
 * <p>The constructor checks each section's endorsement policy. Every writer must be able to get a change approved. The
 * policy must also require at least one approver that can read the section.
 *
 * @param previous the hash of the previous version; empty for version 1
 * @param lanes the number of lanes, from 1 to 256; it never changes
 * @param sealPolicy the policy that defines which organizations must seal a batch
 * @param ledger the name of the ledger's chain
 * @param partners for each member, the organizations with which it shares its new cards, in ascending order. If the map
 *     is empty, new cards are shared with all members
 * @param features the names of the {@link ProtocolFeature}s that the founders enabled, in ascending order. Empty in
 *     later versions, whose {@link Amendment} lists the features, and if a release before 0.6.0 founded the consortium
 * @param profiles the first profiles of the founders, which every member accepts. Only a document that lists protocol
 *     features has any.
 * @param sharing the term under which a card's parties follow the patient; empty if the partner lists decide
 */
public record ConsortiumDocument(
        ConsortiumVersion version,
        Optional<Digest> previous,
        int lanes,
        List<Organization> organizations,
        Map<Section, SectionAccessRules> sections,
        EndorsementPolicy sealPolicy,
        String ledger,
        Map<OrganizationId, List<OrganizationId>> partners,
        List<String> features,
        Map<OrganizationId, MemberProfile> profiles,
        Optional<SharingTerm> sharing) {

    private static final String PARTNERS = "partners";
    private static final String FEATURES = "forms";
    private static final String PROFILES = "profiles";
    private static final String SHARING = "sharing";

    public ConsortiumDocument {
        organizations = List.copyOf(organizations);
        sections = Map.copyOf(new EnumMap<>(sections));
        if (lanes < 1 || lanes > 256) {
            throw new IllegalArgumentException("the number of lanes must be between 1 and 256");
        }
        if (previous.isPresent() != version.version() > 1) {
            throw new IllegalArgumentException(
                    "the hash of the previous version ('previous') must be absent in version 1 of the"
                            + " consortium document, and present in every later version");
        }
        JsonTrees.ascending(organizations.stream().map(Organization::id).toList(), "organizations");
        requireDistinctKeys(organizations);
        requireSatisfiable(organizations, sections, sealPolicy);
        partners = validatePartners(organizations, partners);
        features = JsonTrees.ascending(features, FEATURES);
        if (previous.isPresent() && !features.isEmpty()) {
            throw new IllegalArgumentException(
                    "only version 1 of the consortium document can list protocol features ('forms')");
        }
        profiles = Map.copyOf(profiles);
        if (!profiles.isEmpty()) {
            requireValidProfiles(organizations, features, profiles);
        }
        if (sharing.isPresent() && previous.isEmpty() && !features.contains(ProtocolFeature.ADMISSION.wire())) {
            throw new IllegalArgumentException("'sharing' needs the protocol feature 'admission'");
        }
    }

    /** Creates a document that lists no protocol features, such as the document of an amendment. */
    public ConsortiumDocument(
            ConsortiumVersion version,
            Optional<Digest> previous,
            int lanes,
            List<Organization> organizations,
            Map<Section, SectionAccessRules> sections,
            EndorsementPolicy sealPolicy,
            String ledger,
            Map<OrganizationId, List<OrganizationId>> partners) {
        this(
                version,
                previous,
                lanes,
                organizations,
                sections,
                sealPolicy,
                ledger,
                partners,
                List.of(),
                Map.of(),
                Optional.empty());
    }

    /** Returns a copy of a founding document that enables exactly the given protocol features, without profiles. */
    public ConsortiumDocument withFeatures(List<String> names) {
        return new ConsortiumDocument(
                version,
                previous,
                lanes,
                organizations,
                sections,
                sealPolicy,
                ledger,
                partners,
                names,
                Map.of(),
                sharing);
    }

    /** Returns a copy of a founding document with the first profiles of its members. */
    public ConsortiumDocument withProfiles(Map<OrganizationId, MemberProfile> first) {
        return new ConsortiumDocument(
                version,
                previous,
                lanes,
                organizations,
                sections,
                sealPolicy,
                ledger,
                partners,
                features,
                first,
                sharing);
    }

    /** Returns a copy with another sharing term. */
    public ConsortiumDocument withSharing(Optional<SharingTerm> term) {
        return new ConsortiumDocument(
                version,
                previous,
                lanes,
                organizations,
                sections,
                sealPolicy,
                ledger,
                partners,
                features,
                profiles,
                term);
    }

    public Optional<Organization> organization(OrganizationId id) {
        return organizations.stream().filter(each -> each.id().equals(id)).findFirst();
    }

    /**
     * Returns the writers, readers and endorsement policy of a section. Returns empty if the document does not define
     * the section, in which case nobody can write to it.
     */
    public Optional<SectionAccessRules> terms(Section section) {
        return Optional.ofNullable(sections.get(section));
    }

    public boolean writes(OrganizationId organization, Section section) {
        return hasOneOf(
                organization, terms(section).map(SectionAccessRules::writers).orElse(Set.of()));
    }

    public boolean reads(OrganizationId organization, Section section) {
        return hasOneOf(
                organization, terms(section).map(SectionAccessRules::readers).orElse(Set.of()));
    }

    /** Returns those of the given parties that are allowed to read the section, in ascending order. */
    public List<OrganizationId> readers(Section section, Parties parties) {
        return organizations.stream()
                .map(Organization::id)
                .filter(id -> parties.isListedOrHasNoList(id) && reads(id, section))
                .toList();
    }

    /**
     * Determines which organizations must approve a change, given its section, its card's parties and its author.
     *
     * @throws UnsatisfiablePolicyException if the parties cannot satisfy the section's policy, or if organizations
     *     without read access to the section could approve the change on their own
     */
    public ResolvedPolicy resolve(Section section, Parties parties, OrganizationId author) {
        SectionAccessRules terms = terms(section).orElseThrow(() -> new UnsatisfiablePolicyException(section.wire()));
        return resolve(section, terms, roles(organizations, parties), author);
    }

    /**
     * Determines which organizations must seal a ledger transaction. The method replaces each role in the seal policy
     * with all members that have that role. Unlike the approval policy of a change, which excludes the change's author,
     * the seal policy excludes nobody, because a transaction has no author.
     */
    public ResolvedPolicy resolvedSealPolicy() {
        return resolveSeal(organizations, sealPolicy);
    }

    /**
     * Returns the hash of this document. Later versions of the document, and the first (genesis) transaction of each
     * lane, refer to the document by this hash.
     */
    public Digest hash() {
        return Digest.of(signedBytes());
    }

    /** Returns the bytes that members sign. */
    public byte[] signedBytes() {
        return SigningDomain.CONSORTIUM.bytes(tree());
    }

    private boolean hasOneOf(OrganizationId id, Set<Role> roles) {
        return organization(id)
                .map(organization -> organization.roles().stream().anyMatch(roles::contains))
                .orElse(false);
    }

    private static Map<OrganizationId, Set<Role>> roles(List<Organization> organizations, Parties parties) {
        return organizations.stream()
                .filter(organization -> parties.isListedOrHasNoList(organization.id()))
                .collect(Collectors.toMap(Organization::id, Organization::roles));
    }

    private static ResolvedPolicy resolveSeal(List<Organization> organizations, EndorsementPolicy sealPolicy) {
        return sealPolicy.resolve(roles(organizations, Parties.ALL), Optional.empty());
    }

    private static Map<OrganizationId, List<OrganizationId>> validatePartners(
            List<Organization> organizations, Map<OrganizationId, List<OrganizationId>> partners) {
        Set<OrganizationId> members =
                organizations.stream().map(Organization::id).collect(Collectors.toSet());
        Map<OrganizationId, List<OrganizationId>> checked = new HashMap<>();
        partners.forEach((member, others) -> {
            if (!members.contains(member)) {
                throw new IllegalArgumentException(member + " has a partner list, but is not a consortium member");
            }
            if (!members.containsAll(others)) {
                throw new IllegalArgumentException(
                        "the partner list of %s names an organization that is not a consortium member"
                                .formatted(member));
            }
            if (others.isEmpty()) {
                throw new IllegalArgumentException(
                        "the partner list of %s must name at least one organization".formatted(member));
            }
            if (others.contains(member)) {
                throw new IllegalArgumentException("%s must not be in its own partner list".formatted(member));
            }
            checked.put(member, JsonTrees.ascending(others, PARTNERS));
        });
        return Map.copyOf(checked);
    }

    private static void requireValidProfiles(
            List<Organization> organizations, List<String> features, Map<OrganizationId, MemberProfile> profiles) {
        if (features.isEmpty()) {
            throw new IllegalArgumentException("only a document that lists protocol features can have 'profiles'");
        }
        Set<OrganizationId> members =
                organizations.stream().map(Organization::id).collect(Collectors.toSet());
        profiles.forEach((member, profile) -> {
            if (!members.contains(member) || !members.containsAll(profile.offices())) {
                throw new IllegalArgumentException(
                        "the profile of %s names an organization that is not a consortium member".formatted(member));
            }
        });
        MemberProfile.findConflict(profiles).ifPresent(conflict -> {
            throw new IllegalArgumentException("the profiles conflict: " + conflict);
        });
    }

    private static void requireDistinctKeys(List<Organization> organizations) {
        Set<PublicKey> keys = new HashSet<>();
        for (Organization organization : organizations) {
            Organization.Keys own = organization.keys();
            keys.addAll(List.of(own.approval(), own.seal(), own.recovery(), own.wrapping()));
        }
        if (keys.size() != 4 * organizations.size()) {
            throw new IllegalArgumentException("two organizations must not share a key");
        }
    }

    private static void requireSatisfiable(
            List<Organization> organizations, Map<Section, SectionAccessRules> sections, EndorsementPolicy sealPolicy) {
        resolveSeal(organizations, sealPolicy);
        Map<OrganizationId, Set<Role>> roles = roles(organizations, Parties.ALL);
        sections.forEach((section, terms) -> roles.forEach((author, authorRoles) -> {
            if (authorRoles.stream().anyMatch(terms.writers()::contains)) {
                resolve(section, terms, roles, author);
            }
        }));
    }

    /**
     * Determines which organizations must approve a change to the section. Fails if organizations without read access
     * to the section could approve the change on their own.
     */
    private static ResolvedPolicy resolve(
            Section section, SectionAccessRules terms, Map<OrganizationId, Set<Role>> roles, OrganizationId author) {
        ResolvedPolicy policy = terms.policy().resolve(roles, Optional.of(author));
        Set<OrganizationId> nonReaders = new TreeSet<>(policy.organizations());
        nonReaders.removeIf(id -> roles.get(id).stream().anyMatch(terms.readers()::contains));
        if (policy.satisfiedBy(nonReaders)) {
            throw new UnsatisfiablePolicyException(section, author);
        }
        return policy;
    }

    /** Returns the JSON tree that is signed and hashed. */
    public Map<String, Object> tree() {
        Map<String, Object> terms = new LinkedHashMap<>();
        new TreeMap<>(sections).forEach((section, of) -> terms.put(section.wire(), of.tree()));
        Map<String, Object> tree = JsonTrees.object(
                "v",
                format(!partners.isEmpty(), !features.isEmpty(), sharing.isPresent()),
                "version",
                version.tree(),
                "previous",
                previous.map(Digest::hex).orElse(null),
                "lanes",
                (long) lanes,
                "organizations",
                JsonTrees.list(organizations, Organization::tree),
                "sections",
                terms,
                "seal",
                sealPolicy.text(),
                "ledger",
                ledger);
        if (!partners.isEmpty()) {
            Map<String, Object> lists = new LinkedHashMap<>();
            partners.forEach(
                    (member, others) -> lists.put(member.value(), JsonTrees.list(others, OrganizationId::value)));
            tree.put(PARTNERS, lists);
        }
        if (!features.isEmpty()) {
            tree.put(FEATURES, List.<Object>copyOf(features));
        }
        if (!profiles.isEmpty()) {
            tree.put(PROFILES, MemberProfile.tree(profiles));
        }
        sharing.ifPresent(term -> tree.put(SHARING, term.wire()));
        return tree;
    }

    private static long format(boolean hasPartners, boolean hasFeatures, boolean hasSharing) {
        if (hasSharing) {
            return 4;
        }
        if (hasFeatures) {
            return 3;
        }
        return hasPartners ? 2 : 1;
    }

    /**
     * Parses a document strictly.
     *
     * @throws MalformedException if the document is malformed, or enables a feature that this release does not support
     */
    public static ConsortiumDocument of(Object tree) {
        StrictObjectReader fields = StrictObjectReader.of(tree);
        fields.constant("v", format(fields.has(PARTNERS), fields.has(FEATURES), fields.has(SHARING)));
        ConsortiumDocument document = new ConsortiumDocument(
                fields.object("version", ConsortiumVersion::of),
                fields.optional("previous", Digest::new),
                fields.index("lanes", 256),
                fields.list("organizations", Organization::of),
                fields.object("sections", ConsortiumDocument::sections),
                fields.value("seal", PolicyParser::parse),
                fields.string("ledger"),
                fields.optionalObject(PARTNERS, ConsortiumDocument::partners).orElse(Map.of()),
                fields.has(FEATURES) ? supportedFeatures(fields) : List.of(),
                fields.optionalObject(PROFILES, MemberProfile::byMember).orElse(Map.of()),
                fields.has(SHARING) ? Optional.of(fields.value(SHARING, SharingTerm::of)) : Optional.empty());
        if (fields.has(PROFILES) && !fields.raw(PROFILES).equals(document.tree().get(PROFILES))) {
            throw fields.malformed(PROFILES, "'profiles' must not be empty, and each needs all four lists, ascending");
        }
        if (fields.has(PARTNERS) && document.partners().isEmpty()) {
            throw fields.malformed(PARTNERS, "'partners' must not be empty");
        }
        fields.end();
        return document;
    }

    private static List<String> supportedFeatures(StrictObjectReader fields) {
        List<String> names = fields.values(FEATURES, name -> name);
        if (names.isEmpty()) {
            throw fields.malformed(FEATURES, "'forms' must not be empty");
        }
        if (!ProtocolFeature.supportedNames().containsAll(names)) {
            throw fields.malformed(
                    FEATURES, "the consortium uses a protocol feature that this release does not support; upgrade it");
        }
        return names;
    }

    /**
     * Parses the {@code partners} field, which maps each member to the list of its partners. When a member creates a
     * card, its partners become parties of that card.
     */
    public static Map<OrganizationId, List<OrganizationId>> partners(Object tree) {
        StrictObjectReader fields = StrictObjectReader.of(tree);
        return ((Map<?, ?>) tree)
                .keySet().stream()
                        .map(String.class::cast)
                        .collect(Collectors.toMap(
                                OrganizationId::new, member -> fields.values(member, OrganizationId::new)));
    }

    private static Map<Section, SectionAccessRules> sections(Object tree) {
        StrictObjectReader fields = StrictObjectReader.of(tree);
        Map<Section, SectionAccessRules> sections = new EnumMap<>(Section.class);
        for (Section section : Section.values()) {
            fields.optionalObject(section.wire(), SectionAccessRules::of)
                    .ifPresent(terms -> sections.put(section, terms));
        }
        fields.end();
        return sections;
    }
}
