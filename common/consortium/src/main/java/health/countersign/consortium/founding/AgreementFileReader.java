package health.countersign.consortium.founding;

import health.countersign.consortium.keys.DefaultBatchSignaturePolicy;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.consortium.keys.PlannedFoundingMember;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.EndorsementPolicy;
import health.countersign.domain.MalformedException;
import health.countersign.domain.MemberProfile;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.PolicyParser;
import health.countersign.domain.Role;
import health.countersign.domain.Section;
import health.countersign.domain.SectionAccessRules;
import health.countersign.domain.SharingTerm;
import health.countersign.domain.StrictObjectReader;
import health.countersign.json.MalformedJsonException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Reads the file in which the founding organizations define a new consortium: its members, sections and policies,
 * without keys or signatures. The file needs only the terms that differ from the defaults.
 */
public final class AgreementFileReader {
    public static final int MAX_LANES = 256;

    private static final String SHARING = "sharing";

    private final Path file;

    private AgreementFileReader(Path file) {
        this.file = file;
    }

    /** Reads the terms of a consortium that has the embedded ledger by default. The file must list the founders. */
    public static FoundingTerms read(Path file) {
        return read(file, List.of(), _ -> "embedded");
    }

    /**
     * Reads the terms of a new consortium from a file. Error messages include the location in the file.
     *
     * @param members the founders, unless the file lists them
     * @param ledgerName maps the consortium's id to the name of its ledger, unless the file has one
     */
    public static FoundingTerms read(Path file, List<PlannedFoundingMember> members, UnaryOperator<String> ledgerName) {
        try {
            return new AgreementFileReader(file).agreement(ConsortiumExchangeFileCodec.tree(file), members, ledgerName);
        } catch (MalformedException | MalformedJsonException malformed) {
            throw new FoundingException("%s: %s".formatted(file, malformed.getMessage()), malformed);
        }
    }

    private FoundingTerms agreement(
            Object tree, List<PlannedFoundingMember> members, UnaryOperator<String> ledgerName) {
        StrictObjectReader fields = StrictObjectReader.of(tree);
        String id = fields.string("id");
        List<PlannedFoundingMember> founders =
                fields.has("founders") ? fields.list("founders", AgreementFileReader::founder) : members;
        if (founders.isEmpty()) {
            throw new FoundingException(file + " must list at least one founder");
        }
        Map<Section, SectionAccessRules> defaults = FoundingTerms.defaultSections(founders);
        Optional<Map<OrganizationId, List<OrganizationId>>> partners =
                fields.optionalObject("partners", ConsortiumDocument::partners);
        FoundingTerms agreement = new FoundingTerms(
                id,
                founders,
                fields.optionalObject("sections", each -> sections(each, defaults))
                        .orElse(defaults),
                fields.has("seal")
                        ? parsePolicy("/seal", fields.string("seal"))
                        : DefaultBatchSignaturePolicy.policyFor(founders),
                fields.has("lanes") ? fields.index("lanes", MAX_LANES) : FoundingTerms.defaultLanes(founders),
                fields.has("ledger") ? fields.string("ledger") : ledgerName.apply(id),
                partners,
                fields.optionalObject("profiles", MemberProfile::byMember).orElse(Map.of()),
                sharing(fields, partners.filter(Map::isEmpty).isPresent()));
        fields.end();
        return agreement;
    }

    /** A file with {@code "partners": {}} asks that all members share all cards, so it has no term by default. */
    private static Optional<SharingTerm> sharing(StrictObjectReader fields, boolean sharesWithAll) {
        if (!fields.has(SHARING)) {
            return Optional.of(SharingTerm.TREATMENT).filter(_ -> !sharesWithAll);
        }
        try {
            return SharingTerm.ofChoice(fields.string(SHARING));
        } catch (IllegalArgumentException _) {
            throw fields.malformed(SHARING, "'sharing' must be 'treatment', 'consent' or 'partners'");
        }
    }

    /**
     * Parses an approval or seal policy. If the policy is invalid, the error gives the file, the JSON pointer and the
     * reason. This method calls the policy parser directly, because {@link StrictObjectReader} would discard the
     * parser's error message.
     */
    private EndorsementPolicy parsePolicy(String pointer, String text) {
        try {
            return PolicyParser.parse(text);
        } catch (IllegalArgumentException invalid) {
            throw new FoundingException("%s at %s: %s".formatted(file, pointer, invalid.getMessage()), invalid);
        }
    }

    private static PlannedFoundingMember founder(Object tree) {
        return StrictObjectReader.read(
                tree,
                fields -> new PlannedFoundingMember(
                        fields.value("id", OrganizationId::new), fields.string("name"), roles(fields, "roles")));
    }

    /** A section that is not mentioned has its default rules, and one that is null is closed. */
    private Map<Section, SectionAccessRules> sections(Object tree, Map<Section, SectionAccessRules> defaults) {
        StrictObjectReader fields = StrictObjectReader.of(tree);
        Map<Section, SectionAccessRules> sections = new EnumMap<>(Section.class);
        defaults.forEach((section, rules) -> {
            if (!fields.has(section.wire())) {
                sections.put(section, rules);
            } else if (fields.raw(section.wire()) != null) {
                sections.put(section, fields.object(section.wire(), each -> terms(section, each, rules)));
            }
        });
        fields.end();
        return sections;
    }

    private SectionAccessRules terms(Section section, Object tree, SectionAccessRules defaults) {
        return StrictObjectReader.read(
                tree,
                fields -> new SectionAccessRules(
                        fields.has("writers") ? roles(fields, "writers") : defaults.writers(),
                        fields.has("readers") ? roles(fields, "readers") : defaults.readers(),
                        fields.has("policy")
                                ? parsePolicy("/sections/%s/policy".formatted(section.wire()), fields.string("policy"))
                                : defaults.policy()));
    }

    private static Set<Role> roles(StrictObjectReader fields, String name) {
        return Set.copyOf(fields.values(name, Role::new));
    }
}
