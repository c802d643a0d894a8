package health.countersign.app.command.consortium;

import health.countersign.app.command.option.ArgumentCheck;
import health.countersign.app.console.CommandFailure;
import health.countersign.consortium.amendment.AmendmentBuilder;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.PolicyParser;
import health.countersign.domain.Role;
import health.countersign.domain.Section;
import health.countersign.domain.SharingTerm;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/**
 * The options of {@code consortium amend} that change the consortium's policies. They set who is allowed to write, read
 * and approve each section, and who must sign batches. They also set which members become parties of a new card.
 */
final class AmendmentPolicyOptions {
    @Option(
            names = "--policy",
            paramLabel = "SECTION=POLICY",
            description = "Endorsement policy of a section: who must countersign its changes. May be repeated.")
    private Map<String, String> policies = new TreeMap<>();

    @Option(
            names = "--writers",
            paramLabel = "SECTION=ROLES",
            description = "Comma-separated roles that may write the section.")
    private Map<String, String> writers = new TreeMap<>();

    @Option(
            names = "--readers",
            paramLabel = "SECTION=ROLES",
            description = "Comma-separated roles that may read the section.")
    private Map<String, String> readers = new TreeMap<>();

    @Option(
            names = "--seal",
            paramLabel = "POLICY",
            description = "Batch signature policy: who must sign a batch. By default, the policy is unchanged,"
                    + " with one exception: a policy that requires a majority of all members is updated for"
                    + " the new membership. With more than 32 members, the updated policy requires a"
                    + " majority of a five-member committee.")
    private String seal;

    @Option(
            names = "--partners",
            paramLabel = "ID=IDS",
            description = "Comma-separated partners of a member. When the member creates a card, its partners"
                    + " become parties of that card. May be repeated.")
    private Map<String, String> partners = new TreeMap<>();

    @Option(
            names = "--usual-partners",
            description = "Assign default partners to every member that could not create a card without them."
                    + " When a member creates a card, its partners become parties of that card.")
    private boolean usualPartners;

    @Option(names = "--no-partners", description = "Make every member a party to every new card.")
    private boolean noPartners;

    @Option(
            names = "--withheld-entries",
            paramLabel = "announce|hide",
            description = "Whether services tell their users that restricted entries of a card are withheld from"
                    + " them. By default, the setting is unchanged. A new consortium announces withheld entries.")
    private String withheldEntries;

    @Option(
            names = "--sharing",
            paramLabel = "treatment|consent|partners",
            description = "How a card gets its parties. With 'treatment', plans and providers join when the patient"
                    + " comes to them. With 'consent', a person also attests her consent to each provider. With"
                    + " 'partners', the partner lists alone decide.")
    private String sharing;

    void addTo(AmendmentBuilder builder) {
        if (sharing != null) {
            ArgumentCheck.requireOneOf(
                    "--sharing", Set.of(sharing), List.of("treatment", "consent", SharingTerm.PARTNERS));
            builder.sharing(SharingTerm.ofChoice(sharing));
        }
        if (withheldEntries != null) {
            ArgumentCheck.requireOneOf("--withheld-entries", Set.of(withheldEntries), List.of("announce", "hide"));
            builder.hideWithheldEntries(withheldEntries.equals("hide"));
        }
        addPartners(builder);
        Set<String> named = new TreeSet<>();
        Stream.of(policies, writers, readers).forEach(option -> named.addAll(option.keySet()));
        ArgumentCheck.requireOneOf(
                "SECTION", named, Stream.of(Section.values()).map(Section::wire).toList());
        for (String section : named) {
            builder.terms(
                    Section.of(section),
                    Optional.ofNullable(writers.get(section)).map(AmendmentPolicyOptions::roles),
                    Optional.ofNullable(readers.get(section)).map(AmendmentPolicyOptions::roles),
                    Optional.ofNullable(policies.get(section)).map(PolicyParser::parse));
        }
        if (seal != null) {
            builder.seal(PolicyParser.parse(seal));
        }
    }

    private void addPartners(AmendmentBuilder builder) {
        if (noPartners && (usualPartners || !partners.isEmpty())) {
            throw CommandFailure.usage("--no-partners removes all partner lists, so it cannot be used with"
                    + " --partners or with --usual-partners (which assigns default partners)");
        }
        if (noPartners) {
            builder.clearPartners();
        }
        if (usualPartners) {
            builder.useDefaultPartners();
        }
        partners.forEach((member, others) -> builder.partners(
                new OrganizationId(member),
                splitList(others).map(OrganizationId::new).toList()));
    }

    private static Set<Role> roles(String list) {
        return splitList(list).map(Role::new).collect(Collectors.toSet());
    }

    private static Stream<String> splitList(String list) {
        return Stream.of(list.split(",", -1)).map(String::strip).filter(word -> !word.isEmpty());
    }
}
