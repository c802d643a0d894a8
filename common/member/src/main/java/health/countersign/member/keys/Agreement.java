package health.countersign.member.keys;

import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.ConsortiumVersion;
import health.countersign.domain.EndorsementPolicy;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.PolicyText;
import health.countersign.domain.Role;
import health.countersign.domain.Section;
import health.countersign.domain.SectionTerms;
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
 * What founders agree on before there are keys.
 *
 * @param id of the consortium
 * @param lanes how many lanes there will be, for ever
 * @param ledger name of the ledger's chain
 */
public record Agreement(
        String id,
        List<Founder> founders,
        Map<Section, SectionTerms> sections,
        EndorsementPolicy sealPolicy,
        int lanes,
        String ledger) {
    private static final String EVERYBODY = "medical billing insurance";
    /** Nothing clinical waits for those who pay: they answer, and another clinician decides. */
    private static final String ANOTHER_CLINICIAN = "any(role:medical)";

    public Agreement {
        founders = List.copyOf(founders);
        sections = Map.copyOf(sections);
    }

    /** Two hospitals, a clinic, a billing office and an insurer: the consortium of one machine. */
    public static Agreement laptop() {
        List<Founder> founders = List.of(
                Founder.of("billing-office", "Billing Office", "billing"),
                Founder.of("clinic", "Clinic", "medical"),
                Founder.of("hospital-a", "Hospital A", "medical"),
                Founder.of("hospital-b", "Hospital B", "medical"),
                Founder.of("insurer", "Insurer", "insurance"));
        return usual("laptop", founders, "embedded");
    }

    /**
     * The terms of founders who write none of their own: each section for the role whose work it is, and batches sealed
     * by more than half of them.
     *
     * @throws IllegalArgumentException if one of them has a role of which these terms say nothing
     */
    public static Agreement usual(String id, List<Founder> founders, String ledger) {
        for (Founder founder : founders) {
            if (!roles(EVERYBODY).containsAll(founder.roles())) {
                throw new IllegalArgumentException(
                        "%s has a role other than medical, billing and insurance".formatted(founder.id()));
            }
        }
        Map<Section, SectionTerms> sections = Map.of(
                Section.IDENTITY, terms("medical", EVERYBODY, ANOTHER_CLINICIAN),
                Section.MEDICAL, terms("medical", "medical", ANOTHER_CLINICIAN),
                Section.BILLING, terms("billing", EVERYBODY, "all(role:insurance, any(role:medical))"),
                Section.INSURANCE, terms("insurance", EVERYBODY, "all(role:billing, any(role:medical))"),
                Section.CONSENT, terms("medical", EVERYBODY, ANOTHER_CLINICIAN));
        return new Agreement(
                id,
                founders,
                sections,
                majority(founders.stream().map(Founder::id).toList()),
                4,
                ledger);
    }

    /** The usual policy for seals: more than half of these. */
    public static EndorsementPolicy majority(Collection<OrganizationId> members) {
        Set<String> ids = members.stream().map(OrganizationId::value).collect(Collectors.toCollection(TreeSet::new));
        return PolicyText.parse("%s of (%s)".formatted(ids.size() / 2 + 1, String.join(", ", ids)));
    }

    /**
     * The first version of the document, once the founders have keys.
     *
     * @throws IllegalArgumentException if they cannot satisfy a policy, or two have the same id or key
     */
    public ConsortiumDocument document(List<Organization> organizations) {
        if (sections.isEmpty()) {
            throw new IllegalArgumentException("they name no section");
        }
        return new ConsortiumDocument(
                new ConsortiumVersion(id, 1),
                Optional.empty(),
                lanes,
                organizations.stream()
                        .sorted(Comparator.comparing(Organization::id))
                        .toList(),
                sections,
                sealPolicy,
                ledger);
    }

    /** The same with another number of lanes; where one process does everything, one is enough and costs least. */
    public Agreement withLanes(int number) {
        return new Agreement(id, founders, sections, sealPolicy, number, ledger);
    }

    private static SectionTerms terms(String writers, String readers, String policy) {
        return new SectionTerms(roles(writers), roles(readers), PolicyText.parse(policy));
    }

    private static Set<Role> roles(String names) {
        return Stream.of(names.split(" ", -1)).map(Role::new).collect(Collectors.toSet());
    }
}
