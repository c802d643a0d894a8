package health.countersign.notification;

import health.countersign.domain.Amendment;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.Epoch;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Role;
import health.countersign.domain.Section;
import health.countersign.domain.SectionAccessRules;
import health.countersign.domain.UnsatisfiablePolicyException;
import health.countersign.ledger.AmendmentSigningStatus;
import health.countersign.notification.event.ReasonCodeMessageCatalog;
import health.countersign.notification.log.ConsortiumVersionTracker;
import health.countersign.notification.log.MemberActivityTracker;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Builds the response of {@code GET /v1/consortium}, which web pages use to show names instead of ids. */
record ConsortiumResponseBuilder(
        ConsortiumVersionTracker versions,
        Epoch epoch,
        ReasonCodeMessageCatalog messages,
        MemberActivityTracker activity) {

    Map<String, Object> of(OrganizationId caller) {
        ConsortiumDocument document = epoch.document();
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("consortium", document.version().id());
        tree.put("version", document.version().version());
        versions.since(epoch).ifPresent(time -> tree.put("versionSince", time.toString()));
        tree.put("caller", caller.value());
        tree.put("lanes", document.lanes());
        tree.put("lanesEntered", versions.lanesIn(epoch));
        tree.put("ledger", document.ledger());
        tree.put(
                "organizations",
                document.organizations().stream().map(this::organization).toList());
        tree.put("former", former());
        tree.put("pending", versions.pending(epoch).stream().map(this::pending).toList());
        activity.since().ifPresent(time -> tree.put("heardSince", time.toString()));
        tree.put("sections", sections());
        List<String> signers = ids(document.resolvedSealPolicy().organizations());
        tree.put("seal", Map.of("policy", document.sealPolicy().text(), "organizations", signers));
        tree.put("codes", new TreeMap<>(messages.byCode()));
        return tree;
    }

    private static Map<String, Object> summary(Organization organization) {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("id", organization.id().value());
        tree.put("name", organization.name());
        tree.put("roles", roles(organization.roles()));
        return tree;
    }

    private Map<String, Object> organization(Organization organization) {
        Map<String, Object> tree = summary(organization);
        Epoch keyed = epoch.all().stream()
                .filter(each -> each.document()
                        .organization(organization.id())
                        .map(Organization::keys)
                        .equals(Optional.of(organization.keys())))
                .findFirst()
                .orElseThrow();
        tree.put("keysVersion", keyed.version());
        versions.since(keyed).ifPresent(time -> tree.put("keysSince", time.toString()));
        activity.last(organization.id()).ifPresent(time -> tree.put("lastHeard", time.toString()));
        return tree;
    }

    private List<Object> former() {
        List<Object> former = new ArrayList<>();
        List<Epoch> all = epoch.all();
        for (int i = 1; i < all.size(); i++) {
            Epoch without = all.get(i);
            for (Map<String, Object> tree : onlyIn(all.get(i - 1).document(), without.document())) {
                tree.put("leftVersion", without.version());
                versions.since(without).ifPresent(time -> tree.put("leftAt", time.toString()));
                former.add(tree);
            }
        }
        return former;
    }

    private Map<String, Object> pending(AmendmentSigningStatus status) {
        Amendment amendment = status.amendment();
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("fingerprint", amendment.fingerprint().hex());
        tree.put("version", amendment.version());
        tree.put("joining", onlyIn(amendment.document(), epoch.document()));
        tree.put("leaving", onlyIn(epoch.document(), amendment.document()));
        tree.put("signed", ids(status.signed()));
        tree.put("missing", ids(status.missing()));
        tree.put("required", ids(status.required()));
        tree.put("counts", status.isComplete());
        return tree;
    }

    private static List<Map<String, Object>> onlyIn(ConsortiumDocument one, ConsortiumDocument other) {
        return one.organizations().stream()
                .filter(member -> other.organization(member.id()).isEmpty())
                .map(ConsortiumResponseBuilder::summary)
                .toList();
    }

    private List<Object> sections() {
        return new TreeMap<>(epoch.document().sections())
                .entrySet().stream()
                        .<Object>map(entry -> section(entry.getKey(), entry.getValue()))
                        .toList();
    }

    private Map<String, Object> section(Section section, SectionAccessRules terms) {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("id", section.wire());
        tree.put("writers", roles(terms.writers()));
        tree.put("readers", ids(epoch.readers(section, epoch.allMemberParties())));
        tree.put("policy", terms.policy().text());
        Map<String, Object> named = new LinkedHashMap<>();
        epoch.members().stream()
                .filter(author -> epoch.document().writes(author, section))
                .forEach(author -> named.put(author.value(), policyMembers(section, author)));
        tree.put("named", named);
        return tree;
    }

    private List<String> policyMembers(Section section, OrganizationId author) {
        try {
            return ids(epoch.resolve(section, epoch.allMemberParties(), author).organizations());
        } catch (UnsatisfiablePolicyException e) {
            return List.of();
        }
    }

    private static List<String> roles(Collection<Role> roles) {
        return roles.stream().map(Role::value).sorted().toList();
    }

    private static List<String> ids(Collection<OrganizationId> organizations) {
        return organizations.stream().map(OrganizationId::value).sorted().toList();
    }
}
