package health.countersign.member;

import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.domain.Amendment;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.ConsortiumVersion;
import health.countersign.domain.LedgerTransactionPosition;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.Section;
import health.countersign.domain.SectionAccessRules;
import health.countersign.domain.SharingTerm;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.store.ledger.EpochTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Builds and applies the unsigned amendments of an {@link InMemoryConsortium}. */
public final class InMemoryAmendments {
    private InMemoryAmendments() {}

    /** Returns the document that follows {@code before}. */
    public static ConsortiumDocument next(
            ConsortiumDocument before, Stream<Organization> members, Map<Section, SectionAccessRules> sections) {
        Map<OrganizationId, Organization> next = new TreeMap<>();
        members.forEach(member -> next.put(member.id(), member));
        return new ConsortiumDocument(
                        new ConsortiumVersion(
                                before.version().id(), before.version().version() + 1),
                        Optional.of(before.hash()),
                        before.lanes(),
                        List.copyOf(next.values()),
                        sections,
                        FoundingTerms.majority(next.keySet()),
                        before.ledger(),
                        Map.of())
                .withSharing(before.sharing());
    }

    public static Amendment of(ConsortiumDocument document, List<String> features) {
        return new Amendment(document, Optional.empty(), features, List.of(), List.of());
    }

    /** Applies an amendment that sets the sharing term, and enables all features. */
    public static void setSharing(InMemoryConsortium consortium, SharingTerm term) {
        ConsortiumDocument before = consortium.member("hospital-a").self().document();
        ConsortiumDocument next =
                next(before, before.organizations().stream(), before.sections()).withSharing(Optional.of(term));
        Amendment amendment = of(next, List.copyOf(ProtocolFeature.supportedNames()));
        before.organizations()
                .forEach(member -> enter(consortium.member(member.id().value()), amendment));
    }

    /** Starts the amendment's epoch on all lanes of one organization. */
    static void enter(MemberNode node, Amendment amendment) {
        for (int lane = 0; lane < amendment.document().lanes(); lane++) {
            enter(node, amendment, lane);
        }
    }

    /** Starts the amendment's epoch on one lane of one organization. Lane 0 must be the first. */
    public static void enter(MemberNode node, Amendment amendment, int lane) {
        node.run(session -> {
            new EpochTable(session).enter(new LedgerTransactionPosition(lane, 1, "ab".repeat(32), 1), amendment);
            node.self().loadEpochs(session);
        });
    }
}
