package health.countersign.member.restriction;

import static health.countersign.member.InMemoryConsortium.entry;

import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.domain.Amendment;
import health.countersign.domain.Bytes;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.ConsortiumVersion;
import health.countersign.domain.LedgerTransactionPosition;
import health.countersign.domain.ProtocolFeature;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.member.submit.Submission;
import health.countersign.rules.resource.MemberReferenceResolver;
import health.countersign.rules.resource.SecurityLabels;
import health.countersign.store.content.Content;
import health.countersign.store.ledger.EpochTable;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Builds the Consents and labeled entries with which tests restrict a card. */
public final class RestrictionFixtures {

    private static final String ACTOR = """
            {"role":{"coding":[{"code":"IRCP"}]},"reference":{"identifier":{"system":"%s","value":"%s"}}}""";

    private RestrictionFixtures() {}

    /** Returns a Consent of the Patient {@code p1} that excludes an organization. Its id is {@code not-<member>}. */
    public static Content.Entry exclusion(String status, String member) {
        return consent("not-" + member, status, "OPTIN", "\"type\":\"deny\",\"actor\":[" + actor(member) + "]");
    }

    /** Returns a Consent of the Patient {@code p1} that opts out of sharing. Its id is {@code opt-out}. */
    public static Content.Entry optOut(String status) {
        return consent("opt-out", status, "OPTOUT", "\"type\":\"deny\"");
    }

    /** Returns a Consent of the Patient {@code p1} that lets an organization read restricted entries up to a level. */
    public static Content.Entry naming(String status, String member, String level) {
        return consent(
                "names-" + member,
                status,
                "OPTIN",
                "\"type\":\"permit\",\"securityLabel\":[%s],\"actor\":[%s]".formatted(label(level), actor(member)));
    }

    /** Returns a Consent of the Patient {@code p1}, given the fields of its provision. */
    public static Content.Entry consent(String id, String status, String policy, String provision) {
        return entry("Consent", id, """
                "status":"%s","patient":{"reference":"Patient/p1"},"category":[{"text":"x"}],
                "scope":{"coding":[{"code":"patient-privacy"}]},"policyRule":{"coding":[{"code":"%s"}]},
                "provision":{%s}""".formatted(status, policy, provision));
    }

    public static String actor(String member) {
        return ACTOR.formatted(MemberReferenceResolver.SYSTEM, member);
    }

    /** Returns a copy of an entry with a confidentiality label. */
    public static Content.Entry labeled(String level, Content.Entry entry) {
        String body = "{\"meta\":{\"security\":[%s]},%s"
                .formatted(label(level), new String(entry.body().array(), StandardCharsets.UTF_8).substring(1));
        return new Content.Entry(entry.type(), entry.id(), Bytes.of(body.getBytes(StandardCharsets.UTF_8)));
    }

    private static String label(String level) {
        return "{\"system\":\"%s\",\"code\":\"%s\"}".formatted(SecurityLabels.SYSTEM, level);
    }

    /** Applies, at one member, an amendment that turns off the notices of withheld entries. */
    public static void stopAnnouncingWithheldEntries(MemberNode node) {
        ConsortiumDocument before = node.self().document();
        ConsortiumDocument next = new ConsortiumDocument(
                new ConsortiumVersion(before.version().id(), before.version().version() + 1),
                Optional.of(before.hash()),
                before.lanes(),
                before.organizations(),
                before.sections(),
                FoundingTerms.majority(Set.copyOf(node.self().epoch().members())),
                before.ledger(),
                Map.of());
        Amendment amendment =
                new Amendment(next, Optional.empty(), ProtocolFeature.supportedNames(), List.of(), true, List.of());
        node.run(session -> {
            for (int lane = 0; lane < next.lanes(); lane++) {
                new EpochTable(session)
                        .enter(new LedgerTransactionPosition(lane, 100, "cd".repeat(32), 100), amendment);
            }
            node.self().loadEpochs(session);
        });
    }

    /**
     * Returns a submission that stores the given entries, but gets the readers of the original ones. Release 0.5.0
     * could write such changes, whose readers do not match their security labels.
     */
    public static Submission withStoredEntries(Submission original, Content.Entry... stored) {
        return new Submission(
                original.card(),
                original.opens(),
                original.section(),
                original.reason(),
                List.of(stored),
                original.resources(),
                original.facts(),
                original.care(),
                original.bases(),
                original.requires(),
                original.deadline(),
                original.handover());
    }
}
