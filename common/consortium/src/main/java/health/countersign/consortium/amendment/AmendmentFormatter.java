package health.countersign.consortium.amendment;

import health.countersign.consortium.founding.AgreementFormatter;
import health.countersign.consortium.keys.DefaultCardPartySelector;
import health.countersign.domain.Amendment.Contact;
import health.countersign.domain.Consortium.MemberSignature;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.Role;
import health.countersign.domain.Section;
import health.countersign.domain.SignatureVerifier;
import health.countersign.ledger.AmendmentSigningStatus;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats an amendment (a new version of the consortium's members and policies) as human-readable text: what it
 * changes, and who has signed it.
 */
public final class AmendmentFormatter {
    private final AmendmentFile file;
    private final ConsortiumDocument old;
    private final ConsortiumDocument next;

    public AmendmentFormatter(AmendmentFile file) {
        this.file = file;
        this.old = file.before().document();
        this.next = file.amendment().document();
    }

    /** Returns a headline, followed by one line for each difference between the current and the amended consortium. */
    public List<String> changes() {
        List<String> lines = new ArrayList<>();
        next.organizations().forEach(member -> lines.addAll(member(member)));
        old.organizations().stream()
                .filter(member -> next.organization(member.id()).isEmpty())
                .forEach(member -> lines.add("%s leaves: %s".formatted(member.id(), nameAndRoles(member))));
        Stream.of(Section.values()).forEach(section -> lines.addAll(section(section)));
        lines.addAll(partners());
        if (!old.sharing().equals(next.sharing())) {
            lines.add("New rule: " + AgreementFormatter.sharing(next));
        }
        if (!old.sealPolicy().equals(next.sealPolicy())) {
            lines.add("Batches are signed by %s, instead of %s"
                    .formatted(next.sealPolicy().text(), old.sealPolicy().text()));
        }
        lines.addAll(infrastructure());
        if (file.before().announcesWithheldEntries() == file.amendment().hidesWithheld()) {
            lines.add("New rule: " + withheldEntries(file.amendment().hidesWithheld()));
        }
        if (lines.isEmpty()) {
            lines.add("The members, their keys, and all permissions and policies are unchanged");
        }
        if (!file.newFeatures().isEmpty()) {
            lines.add("All services must support these new protocol features: "
                    + AgreementFormatter.oneLine(String.join(", ", file.newFeatures())));
        }
        String headline = "Amendment of the consortium %s, from version %d to %d"
                .formatted(
                        old.version().id(),
                        file.before().version(),
                        file.amendment().version());
        return Stream.concat(Stream.of(headline), lines.stream().map("  "::concat))
                .toList();
    }

    private List<String> infrastructure() {
        List<String> lines = new ArrayList<>();
        file.amendment()
                .kafka()
                .ifPresent(cluster -> lines.add("The consortium moves to the Kafka cluster " + cluster.describe()));
        if (file.amendment().changesChain(file.before())) {
            lines.add("The ledger moves to a rebuilt network. Sign only if 'consortium rebuild-ledger' has confirmed"
                    + " that this network has all your transactions");
        }
        if (!file.before().chain().equals(file.amendment().chain())) {
            file.amendment().chain().map(AgreementFormatter::chain).ifPresent(lines::addAll);
        }
        return lines;
    }

    /**
     * Returns lines that describe all members and policies after the amendment, for a joining organization to review.
     */
    public List<String> terms() {
        List<String> lines = new ArrayList<>(List.of("Members after the amendment"));
        next.organizations()
                .forEach(member -> lines.add("  %-16s %s%s"
                        .formatted(member.id(), nameAndRoles(member), addressSuffix(file.contacts(), member.id()))));
        lines.add("Sections");
        new TreeMap<>(next.sections())
                .forEach((section, terms) -> lines.add(AgreementFormatter.section(next, section, terms)));
        lines.addAll(AgreementFormatter.partners(next));
        lines.add(AgreementFormatter.sharing(next));
        lines.add("Batches are signed by " + next.sealPolicy().text());
        file.before()
                .next(file.amendment())
                .kafkaCluster()
                .ifPresent(cluster -> lines.add("The Kafka cluster is " + cluster.describe()));
        file.amendment().chain().map(AgreementFormatter::chain).ifPresent(lines::addAll);
        if (file.amendment().features().contains(ProtocolFeature.RESTRICTIONS.wire())) {
            lines.add(withheldEntries(file.amendment().hidesWithheld()));
        }
        return lines;
    }

    /** Returns a sentence that states whether the consortium hides or announces withheld entries. */
    public static String withheldEntries(boolean hidden) {
        return hidden
                ? "Users are not told when restricted entries are withheld, so an incomplete record can look complete"
                : "Users are told when restricted entries are withheld";
    }

    private List<String> member(Organization member) {
        OrganizationId id = member.id();
        String address = addressSuffix(file.amendment().contacts(), id);
        Optional<Organization> earlier = old.organization(id);
        if (earlier.isEmpty()) {
            return List.of("%s joins: %s%s".formatted(id, nameAndRoles(member), address));
        }
        List<String> lines = new ArrayList<>();
        Organization previous = earlier.get();
        if (!previous.name().equals(member.name()) || !previous.roles().equals(member.roles())) {
            lines.add("%s changes to %s (previously %s)".formatted(id, nameAndRoles(member), nameAndRoles(previous)));
        }
        if (!previous.keys().equals(member.keys())) {
            lines.add("%s gets new keys%s"
                    .formatted(id, address.isEmpty() ? "" : address.replaceFirst(",", "; its service is")));
        }
        return List.copyOf(lines);
    }

    private List<String> section(Section section) {
        List<String> lines = new ArrayList<>();
        if (!old.terms(section).equals(next.terms(section))) {
            lines.add("Section %s will be %s".formatted(section.wire(), terms(next, section)));
            lines.add("  instead of " + terms(old, section));
        }
        List<OrganizationId> readers = next.organizations().stream()
                .map(Organization::id)
                .filter(id -> old.organization(id).isPresent() && next.reads(id, section) && !old.reads(id, section))
                .toList();
        if (!readers.isEmpty()) {
            lines.add("Members that gain read access to section %s on their cards: %s"
                    .formatted(section.wire(), list(readers)));
        }
        return lines;
    }

    private List<String> partners() {
        if (old.partners().equals(next.partners())) {
            return List.of();
        }
        if (next.partners().isEmpty()) {
            return List.of("All partner lists (the organizations with which each member shares new cards) are"
                    + " removed. New cards are shared with every member, unless a card lists its own parties");
        }
        DefaultCardPartySelector partners = new DefaultCardPartySelector(next);
        List<String> lines = new ArrayList<>();
        for (Organization member : next.organizations()) {
            List<OrganizationId> oldPartners = old.partners().getOrDefault(member.id(), List.of());
            List<OrganizationId> newPartners = next.partners().getOrDefault(member.id(), List.of());
            if (!newPartners.equals(oldPartners)) {
                String instead = oldPartners.isEmpty() ? "" : ", instead of " + list(oldPartners);
                lines.add(
                        newPartners.isEmpty()
                                ? member.id() + " no longer has partners (organizations that share the cards it"
                                        + " creates)"
                                : "%s shares new cards with %s%s"
                                        .formatted(
                                                member.id(),
                                                AgreementFormatter.partners(partners, member.id(), newPartners),
                                                old.partners().isEmpty() ? ", instead of all members" : instead));
            }
        }
        return List.copyOf(lines);
    }

    private static String terms(ConsortiumDocument document, Section section) {
        return document.terms(section)
                .map(terms -> "written by %s; read by %s; countersigned by %s"
                        .formatted(
                                roles(terms.writers()),
                                roles(terms.readers()),
                                terms.policy().text()))
                .orElse("closed to all members");
    }

    private static String roles(Set<Role> roles) {
        return roles.isEmpty()
                ? "nobody"
                : list(roles.stream().sorted().map(role -> "role:" + role).toList());
    }

    private static String nameAndRoles(Organization member) {
        return "%s (%s)".formatted(AgreementFormatter.oneLine(member.name()), list(new TreeSet<>(member.roles())));
    }

    private static String addressSuffix(List<Contact> contacts, OrganizationId id) {
        return contacts.stream()
                .filter(contact -> contact.organization().equals(id))
                .map(contact -> ", at " + AgreementFormatter.oneLine(contact.service()))
                .collect(Collectors.joining());
    }

    /** Returns lines that report which members have signed and which signatures are missing. */
    public List<String> signatureStatus(SignatureVerifier verifier) {
        AmendmentSigningStatus status = file.status(verifier);
        List<OrganizationId> signers = status.amendment().signatures().stream()
                .map(MemberSignature::organization)
                .distinct()
                .toList();
        List<String> lines = new ArrayList<>();
        lines.add(signers.isEmpty() ? "No member has signed yet" : "Signed by " + list(signers));
        List<OrganizationId> unproven =
                signers.stream().filter(id -> lacksOldKey(status, id, verifier)).toList();
        if (!unproven.isEmpty()) {
            lines.add(("Signed without the old recovery key: %s. Call these members to confirm that the new"
                                    + " keys are theirs. All other members ")
                            .formatted(list(unproven))
                    + "must sign");
        }
        lines.add(status.isComplete() ? "The amendment has all required signatures" : describeMissing(status, signers));
        return lines;
    }

    private boolean lacksOldKey(AmendmentSigningStatus status, OrganizationId id, SignatureVerifier verifier) {
        byte[] bytes = file.amendment().signedBytes();
        return old.organization(id)
                .filter(member -> status.amendment().signatures().stream()
                        .noneMatch(each -> verifier.verifies(member.keys().recovery(), bytes, each.signature())))
                .isPresent();
    }

    private String describeMissing(AmendmentSigningStatus status, List<OrganizationId> signers) {
        List<OrganizationId> missing =
                status.missing().stream().filter(id -> !signers.contains(id)).toList();
        List<OrganizationId> required =
                status.required().stream().filter(missing::contains).toList();
        if (required.isEmpty() || required.equals(missing)) {
            return "Missing: " + (missing.isEmpty() ? list(status.required()) : list(missing));
        }
        return "Signatures are missing from %s. Of these members, %s must sign"
                .formatted(list(missing), list(required));
    }

    private static String list(Collection<?> items) {
        return items.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
