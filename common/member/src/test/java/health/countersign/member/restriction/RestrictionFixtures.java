package health.countersign.member.restriction;

import static health.countersign.member.InMemoryConsortium.entry;

import health.countersign.domain.Bytes;
import health.countersign.rules.resource.MemberReferenceResolver;
import health.countersign.rules.resource.SecurityLabels;
import health.countersign.store.content.Content;
import java.nio.charset.StandardCharsets;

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
}
