package health.countersign.consortium.keys;

import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.ConsortiumVersion;
import health.countersign.domain.EndorsementPolicy;
import health.countersign.domain.MemberProfile;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.PolicyParser;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.Role;
import health.countersign.domain.Section;
import health.countersign.domain.SectionAccessRules;
import health.countersign.domain.SharingTerm;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The terms that a consortium's founders agree on before they generate keys.
 *
 * @param id the consortium's id
 * @param lanes the number of lanes, which can never be changed
 * @param ledger the name of the ledger's chain
 * @param partners maps each member to the organizations that share its new cards. An empty map means all members,
 *     which is the default without a sharing term. With one, the default partners are
 *     {@linkplain DefaultCardPartySelector#defaults chosen automatically}
 * @param profiles the identifiers and billing offices with which the founders start
 * @param sharing the term under which a card's parties follow the patient; empty if the partner lists decide
 */
public record FoundingTerms(
        String id,
        List<PlannedFoundingMember> founders,
        Map<Section, SectionAccessRules> sections,
        EndorsementPolicy sealPolicy,
        int lanes,
        String ledger,
        Optional<Map<OrganizationId, List<OrganizationId>>> partners,
        Map<OrganizationId, MemberProfile> profiles,
        Optional<SharingTerm> sharing) {
    /**
     * The profile of the insurer in sample consortiums, which stands for all payers in the sample data. Synthea treats
     * {@code NO_INSURANCE} as a payer with its own explanations of benefit, which only an insurer can write.
     */
    public static final MemberProfile SAMPLE_INSURER = new MemberProfile(
            List.of(),
            List.of("60054", "70001", "70002"),
            List.of(
                    "Example Health Plan",
                    "Aetna",
                    "Anthem",
                    "Blue Cross Blue Shield",
                    "Cigna Health",
                    "Dual Eligible",
                    "Humana",
                    "Medicaid",
                    "Medicare",
                    "NO_INSURANCE",
                    "UnitedHealthcare"),
            List.of());

    /** Each lane has its own batches, and every member verifies all batches, so a spare lane only adds work. */
    private static final int FOUNDERS_PER_LANE = 50;

    /**
     * The maximum size of the consortium document, in bytes. The document must fit into an amendment, which contains
     * the whole document and is limited to 160 KiB. The remaining 8 KiB are for the amendment's ledger nodes, service
     * addresses and token verification keys.
     */
    private static final int MAX_BYTES = 152 * 1024;

    private static final String ALL_ROLES = "medical billing insurance";
    /**
     * The approval policy for clinical changes: one medical organization other than the author must approve. Payers can
     * review a clinical change too, but their approval is never required.
     */
    private static final String ANOTHER_CLINICIAN = "any(role:medical)";

    /** The default policy of the insurance section before relationships. */
    private static final String OFFICES_AND_CLINICIAN = "all(role:billing, any(role:medical))";

    public FoundingTerms {
        founders = List.copyOf(founders);
        sections = Map.copyOf(sections);
        partners = partners.map(Map::copyOf);
        profiles = Map.copyOf(profiles);
    }

    /** Creates an agreement under which all members share all cards. */
    public FoundingTerms(
            String id,
            List<PlannedFoundingMember> founders,
            Map<Section, SectionAccessRules> sections,
            EndorsementPolicy sealPolicy,
            int lanes,
            String ledger) {
        this(id, founders, sections, sealPolicy, lanes, ledger, Optional.empty(), Map.of(), Optional.empty());
    }

    /**
     * Returns the agreement for a consortium on a single machine: two hospitals, a clinic, a billing office and an
     * insurer. All of them share all cards.
     */
    public static FoundingTerms localExample() {
        List<PlannedFoundingMember> founders = List.of(
                PlannedFoundingMember.of("billing-office", "Billing Office", "billing"),
                PlannedFoundingMember.of("clinic", "Clinic", "medical"),
                PlannedFoundingMember.of("hospital-a", "Hospital A", "medical"),
                PlannedFoundingMember.of("hospital-b", "Hospital B", "medical"),
                PlannedFoundingMember.of("insurer", "Insurer", "insurance"));
        return withDefaults("laptop", founders, "embedded")
                .withSharing(Optional.empty())
                .withProfiles(Map.of(new OrganizationId("insurer"), SAMPLE_INSURER));
    }

    /** Returns the {@link #localExample} with a second insurer, and with a second billing office for Hospital B. */
    public static FoundingTerms networkExample() {
        List<PlannedFoundingMember> founders = new ArrayList<>(localExample().founders());
        founders.add(PlannedFoundingMember.of("rival-insurer", "Rival Insurer", "insurance"));
        founders.add(PlannedFoundingMember.of("rival-office", "Rival Office", "billing"));
        return withDefaults("laptop", founders, "embedded")
                .withSharing(Optional.empty())
                .withProfiles(Map.of(
                        new OrganizationId("clinic"), withOffice("billing-office"),
                        new OrganizationId("hospital-a"), withOffice("billing-office"),
                        new OrganizationId("hospital-b"), withOffice("rival-office"),
                        new OrganizationId("insurer"), SAMPLE_INSURER,
                        new OrganizationId("rival-insurer"),
                                new MemberProfile(List.of(), List.of("70003"), List.of(), List.of())));
    }

    private static MemberProfile withOffice(String office) {
        return new MemberProfile(List.of(), List.of(), List.of(), List.of(new OrganizationId(office)));
    }

    /**
     * Returns an agreement with the default terms. Each section of a card is writable by one role; for example, only
     * billing offices write the billing section. The {@linkplain DefaultBatchSignaturePolicy#policyFor default signers}
     * sign batches, and there is one lane for every {@value #FOUNDERS_PER_LANE} founders, rounded up. The sharing term
     * is {@code treatment}.
     *
     * @throws IllegalArgumentException if a founder has a role that the default terms do not cover
     */
    public static FoundingTerms withDefaults(String id, List<PlannedFoundingMember> founders, String ledger) {
        for (PlannedFoundingMember founder : founders) {
            if (!roles(ALL_ROLES).containsAll(founder.roles())) {
                throw new IllegalArgumentException(
                        "%s has a role that the default terms do not support; use medical, billing or insurance"
                                .formatted(founder.id()));
            }
        }
        return new FoundingTerms(
                        id,
                        founders,
                        defaultSections(founders),
                        DefaultBatchSignaturePolicy.policyFor(founders),
                        defaultLanes(founders),
                        ledger)
                .withSharing(Optional.of(SharingTerm.TREATMENT));
    }

    public static int defaultLanes(List<PlannedFoundingMember> founders) {
        return 1 + (founders.size() - 1) / FOUNDERS_PER_LANE;
    }

    /** Returns the default writers, readers and policy of each section. */
    public static Map<Section, SectionAccessRules> defaultSections(List<PlannedFoundingMember> founders) {
        boolean hasInsurer =
                founders.stream().anyMatch(founder -> founder.roles().contains(Role.INSURANCE));
        String billing = hasInsurer ? "all(role:insurance, any(role:medical))" : ANOTHER_CLINICIAN;
        return Map.of(
                Section.IDENTITY, terms("medical", ALL_ROLES, ANOTHER_CLINICIAN),
                Section.MEDICAL, terms("medical", "medical", ANOTHER_CLINICIAN),
                Section.BILLING, terms("billing", ALL_ROLES, billing),
                Section.INSURANCE, terms("insurance", ALL_ROLES, ANOTHER_CLINICIAN),
                Section.CONSENT, terms("medical", ALL_ROLES, ANOTHER_CLINICIAN));
    }

    /**
     * Returns the rules of the insurance section for a consortium with relationships. Its policy then applies only to
     * Coverages, so the default no longer waits for every billing office. A custom policy is unchanged.
     */
    public static SectionAccessRules forCoverages(SectionAccessRules rules) {
        return rules.policy().equals(PolicyParser.parse(OFFICES_AND_CLINICIAN))
                ? new SectionAccessRules(rules.writers(), rules.readers(), PolicyParser.parse(ANOTHER_CLINICIAN))
                : rules;
    }

    /** Returns a policy that requires more than half of the given members. */
    public static EndorsementPolicy majority(Collection<OrganizationId> members) {
        Set<String> ids = members.stream().map(OrganizationId::value).collect(Collectors.toCollection(TreeSet::new));
        return PolicyParser.parse("%s of (%s)".formatted(ids.size() / 2 + 1, String.join(", ", ids)));
    }

    /**
     * Creates the first version of the consortium document, once the founders have keys. The document enables all
     * protocol features. The agreement must meet these requirements:
     *
     * <ul>
     *   <li>The founders must be able to satisfy every policy.
     *   <li>No two founders may have the same id or key.
     *   <li>The rules for sharing cards must not prevent a member from creating cards.
     *   <li>The number of batch signers must be within the limit.
     *   <li>The document must be small enough to fit in a later amendment.
     * </ul>
     *
     * @throws IllegalArgumentException if a requirement is not met
     */
    public ConsortiumDocument document(List<Organization> organizations) {
        if (sections.isEmpty()) {
            throw new IllegalArgumentException("the agreement must define at least one section");
        }
        ConsortiumDocument bare = new ConsortiumDocument(
                new ConsortiumVersion(id, 1),
                Optional.empty(),
                lanes,
                organizations.stream()
                        .sorted(Comparator.comparing(Organization::id))
                        .toList(),
                sections,
                sealPolicy,
                ledger,
                Map.of(),
                ProtocolFeature.supportedNames(),
                profiles,
                sharing);
        requireSignerLimit(bare);
        Map<OrganizationId, List<OrganizationId>> lists =
                partners.orElseGet(() -> sharing.isPresent() ? DefaultCardPartySelector.defaults(bare) : Map.of());
        return requireAmendable(lists.isEmpty() ? bare : new DefaultCardPartySelector(bare).withPartners(lists));
    }

    private void requireSignerLimit(ConsortiumDocument document) {
        int signers = document.resolvedSealPolicy().organizations().size();
        if (signers > DefaultBatchSignaturePolicy.MAX_SIGNERS) {
            throw new IllegalArgumentException(
                    ("the seal policy names %d organizations that sign batches, but the limit is %d;"
                                    + " use a policy with fewer signers, such as '%s'")
                            .formatted(
                                    signers,
                                    DefaultBatchSignaturePolicy.MAX_SIGNERS,
                                    DefaultBatchSignaturePolicy.committee(founders)
                                            .text()));
        }
    }

    private static ConsortiumDocument requireAmendable(ConsortiumDocument document) {
        int bytes = document.signedBytes().length;
        if (bytes > MAX_BYTES) {
            int members = document.organizations().size();
            throw new IllegalArgumentException(
                    "the consortium document would be %d KiB, which exceeds the limit of %d KiB; "
                                    .formatted((bytes + 1023) / 1024, MAX_BYTES / 1024)
                            + "only about %d of these %d members fit"
                                    .formatted((long) members * MAX_BYTES / bytes, members));
        }
        return document;
    }

    /** Returns a copy with a different number of lanes. */
    public FoundingTerms withLanes(int count) {
        return new FoundingTerms(id, founders, sections, sealPolicy, count, ledger, partners, profiles, sharing);
    }

    /** Returns a copy with different partner lists. */
    public FoundingTerms withPartners(Map<OrganizationId, List<OrganizationId>> lists) {
        return new FoundingTerms(
                id, founders, sections, sealPolicy, lanes, ledger, Optional.of(lists), profiles, sharing);
    }

    /** Returns a copy with different profiles. */
    public FoundingTerms withProfiles(Map<OrganizationId, MemberProfile> first) {
        return new FoundingTerms(id, founders, sections, sealPolicy, lanes, ledger, partners, first, sharing);
    }

    /** Returns a copy with a different sharing term. */
    public FoundingTerms withSharing(Optional<SharingTerm> term) {
        return new FoundingTerms(id, founders, sections, sealPolicy, lanes, ledger, partners, profiles, term);
    }

    private static SectionAccessRules terms(String writers, String readers, String policy) {
        return new SectionAccessRules(roles(writers), roles(readers), PolicyParser.parse(policy));
    }

    private static Set<Role> roles(String names) {
        return Stream.of(names.split(" ", -1)).map(Role::new).collect(Collectors.toSet());
    }
}
