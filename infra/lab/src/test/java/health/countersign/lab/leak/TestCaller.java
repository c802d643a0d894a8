package health.countersign.lab.leak;

import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.app.consortium.LocalTokenScopes;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A caller of an endpoint.
 *
 * @param organization the organization that the caller acts for
 * @param token the bearer token that the caller presents, if any
 */
public record TestCaller(Kind kind, OrganizationId organization, Optional<String> token) {
    private static final String SUBJECT = "visitor";

    /** The kind of token that a caller presents. Only organizations' tokens are covered, not patients' tokens. */
    public enum Kind {
        /** A member's token with all scopes. */
        MEMBER,
        /** A token with all scopes from the trusted issuer, for an organization that it may not act for. */
        STRANGER,
        /** A member's token without scopes. */
        SCOPELESS,
        /** A member's token with all scopes, issued for another organization's service. */
        MISDIRECTED,
        /** A member's token with an altered signature. */
        FORGED,
        NOBODY
    }

    /** Issues a token with the given scopes for an organization. The token's audience is the endpoint under test. */
    public interface TokenIssuer {
        String token(OrganizationId organization, Set<String> scopes);
    }

    /**
     * Returns the callers with which to test an organization's service. They cover every member and every {@link Kind}
     * of token.
     */
    public static List<TestCaller> forService(
            OrganizationId service, LocalKeyTokenIssuer issuer, ConsortiumDocument document) {
        return all(
                (organization, scopes) -> issuer.tokenAt(service, organization, SUBJECT, scopes),
                issuer.tokenAt(other(service, document), service, SUBJECT, LocalTokenScopes.ALL),
                document);
    }

    /**
     * Returns the callers with which to test the shared notification service. They cover every member and every {@link
     * Kind} of token.
     */
    public static List<TestCaller> forNotification(LocalKeyTokenIssuer issuer, ConsortiumDocument document) {
        OrganizationId firstMember = document.organizations().get(0).id();
        return all(
                (organization, scopes) -> issuer.notificationToken(organization, SUBJECT, scopes),
                issuer.tokenAt(firstMember, firstMember, SUBJECT, LocalTokenScopes.ALL),
                document);
    }

    private static OrganizationId other(OrganizationId service, ConsortiumDocument document) {
        return document.organizations().stream()
                .map(Organization::id)
                .filter(id -> !id.equals(service))
                .findFirst()
                .orElseThrow();
    }

    private static List<TestCaller> all(TokenIssuer issuer, String misdirected, ConsortiumDocument document) {
        List<TestCaller> all = new ArrayList<>();
        for (Organization member : document.organizations()) {
            all.add(of(issuer, Kind.MEMBER, member.id(), LocalTokenScopes.ALL));
        }
        OrganizationId firstMember = document.organizations().get(0).id();
        all.add(of(issuer, Kind.STRANGER, new OrganizationId("stranger"), LocalTokenScopes.ALL));
        document.organizations().forEach(member -> all.add(of(issuer, Kind.SCOPELESS, member.id(), Set.of())));
        all.add(new TestCaller(Kind.MISDIRECTED, firstMember, Optional.of(misdirected)));
        String token = issuer.token(firstMember, LocalTokenScopes.ALL);
        int signature = token.lastIndexOf('.') + 1;
        String other = token.charAt(signature) == 'A' ? "B" : "A";
        String forged = token.substring(0, signature) + other + token.substring(signature + 1);
        all.add(new TestCaller(Kind.FORGED, firstMember, Optional.of(forged)));
        all.add(new TestCaller(Kind.NOBODY, firstMember, Optional.empty()));
        return all;
    }

    private static TestCaller of(TokenIssuer issuer, Kind kind, OrganizationId organization, Set<String> scopes) {
        return new TestCaller(kind, organization, Optional.of(issuer.token(organization, scopes)));
    }

    /** Returns whether the caller presents a valid token. */
    public boolean isAuthenticated() {
        return !Set.of(Kind.STRANGER, Kind.MISDIRECTED, Kind.FORGED, Kind.NOBODY)
                .contains(kind);
    }

    @Override
    public String toString() {
        return kind + " " + organization;
    }
}
