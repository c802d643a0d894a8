package health.countersign.consortium.founding;

import health.countersign.consortium.keys.DefaultCardPartySelector;
import health.countersign.domain.BlockchainTrustAnchor;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.domain.SectionAccessRules;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Formats the definition of a new consortium as human-readable text, for its founders to review before they sign. */
public final class AgreementFormatter {
    private AgreementFormatter() {}

    /**
     * Returns the lines to print on a terminal. The last line has the fingerprint (hash) of the unsigned consortium
     * definition.
     */
    public static List<String> format(FoundingDraftFile file) {
        ConsortiumDocument document = file.draft().document();
        List<String> lines = new ArrayList<>();
        lines.add("Consortium %s, with %d lanes on the ledger %s"
                .formatted(document.version().id(), document.lanes(), oneLine(document.ledger())));
        lines.add("");
        lines.add("Members");
        file.members().forEach(member -> lines.add(member(member)));
        lines.add("");
        lines.add("Sections");
        new TreeMap<>(document.sections()).forEach((section, terms) -> lines.add(section(document, section, terms)));
        lines.add("");
        lines.addAll(partners(document));
        lines.add(sharing(document));
        lines.addAll(profiles(document));
        lines.add("");
        lines.add("Protocol features: "
                + (document.features().isEmpty() ? "none" : String.join(", ", document.features())));
        lines.add("Batches are signed by " + document.sealPolicy().text());
        lines.addAll(file.network()
                .map(AgreementFormatter::network)
                .or(() -> file.draft().chain().map(AgreementFormatter::chain))
                .orElse(List.of(
                        "The ledger provides no commit proofs (signed evidence that a transaction is in a block)")));
        lines.add("");
        lines.add("Fingerprint of this draft: " + file.fingerprint());
        return lines;
    }

    /** Signing the draft accepts these identifiers, so each founder must see all of them. */
    private static List<String> profiles(ConsortiumDocument document) {
        if (document.profiles().isEmpty()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>(List.of("", "Profiles, which decide where claims go"));
        new TreeMap<>(document.profiles())
                .forEach((member, profile) -> lines.add(oneLine("  %-16s payer ids %s, aliases %s, NPIs %s, offices %s"
                        .formatted(member, profile.payerIds(), profile.aliases(), profile.npis(), profile.offices()))));
        return List.copyOf(lines);
    }

    private static String member(MemberFile member) {
        Organization organization = member.organization();
        String roles =
                organization.roles().stream().sorted().map(String::valueOf).collect(Collectors.joining(", "));
        return "  %-16s %s (%s), at %s"
                .formatted(organization.id(), oneLine(organization.name()), roles, member.service());
    }

    /** Formats the writers, readers and approval policy of a section. */
    public static String section(ConsortiumDocument document, Section section, SectionAccessRules terms) {
        return "  %-16s written by %s; read by %s; countersigned by %s"
                .formatted(
                        section.wire(),
                        membersMatching(document, id -> document.writes(id, section)),
                        membersMatching(document, id -> document.reads(id, section)),
                        terms.policy().text());
    }

    private static String membersMatching(ConsortiumDocument document, Predicate<OrganizationId> filter) {
        List<String> ids = document.organizations().stream()
                .map(Organization::id)
                .filter(filter)
                .map(OrganizationId::value)
                .toList();
        return ids.isEmpty() ? "nobody" : String.join(", ", ids);
    }

    /** Returns a sentence that states how a card gets further parties. */
    public static String sharing(ConsortiumDocument document) {
        String followsPatient = "Of a member's partners, new cards get only those that must approve them. The"
                + " patient's plans join when she presents their coverage, and providers when they register her";
        return document.sharing()
                .map(term -> switch (term) {
                    case TREATMENT -> followsPatient;
                    case CONSENT -> followsPatient + " and attest her consent";
                })
                .orElse("Other members join a card only by a handover");
    }

    /** Formats each member's partners: the organizations that become parties of the cards that this member creates. */
    public static List<String> partners(ConsortiumDocument document) {
        if (document.partners().isEmpty()) {
            return List.of("New cards are shared with every member, unless a card lists its own parties");
        }
        DefaultCardPartySelector partners = new DefaultCardPartySelector(document);
        List<String> lines = new ArrayList<>(List.of("Partners with which each member shares new cards"));
        new TreeMap<>(document.partners())
                .forEach((member, others) ->
                        lines.add("  %-16s %s".formatted(member, partners(partners, member, others))));
        return List.copyOf(lines);
    }

    /**
     * Formats the partners of one member, that is, the organizations with which the member shares its new cards. Also
     * lists any sections that would be unusable on those cards, because no party could write them or too few parties
     * could approve a change.
     */
    public static String partners(
            DefaultCardPartySelector partners, OrganizationId member, List<OrganizationId> others) {
        String closed = partners.blockedSections(member, others).stream()
                .map(Section::wire)
                .collect(Collectors.joining(", "));
        return others.stream().map(OrganizationId::value).collect(Collectors.joining(", "))
                + (closed.isEmpty()
                        ? ""
                        : (" (this member and its partners cannot write and approve changes to these"
                                        + " sections: %s)")
                                .formatted(closed));
    }

    /** Formats the nodes of a new ledger network, and states how many of them may fail. */
    public static List<String> network(LedgerNetwork network) {
        List<String> lines = new ArrayList<>();
        lines.add("Blocks of the chain %s are committed by these ledger nodes, which have equal voting power:"
                .formatted(network.trustAnchor().chain()));
        network.nodes()
                .forEach(node ->
                        lines.add("  %-16s at %s, key %s".formatted(node.name(), node.address(), node.validatorKey())));
        lines.add(network.describeFaultTolerance());
        return lines;
    }

    /**
     * Formats the public keys and voting power of the Tendermint validators (ledger nodes) that sign the ledger's
     * blocks.
     */
    public static List<String> chain(BlockchainTrustAnchor chain) {
        List<String> lines = new ArrayList<>();
        lines.add("Blocks of the chain %s are committed by these validators (ledger nodes):".formatted(chain.chain()));
        chain.validators()
                .forEach(each ->
                        lines.add("  %s, voting power %d".formatted(each.key().base64(), each.power())));
        return lines;
    }

    /**
     * Replaces each run of whitespace with a single space. This prevents text from another organization from adding
     * lines to the summary that an administrator reads before signing.
     */
    public static String oneLine(String text) {
        return text.replaceAll("\\s+", " ");
    }
}
