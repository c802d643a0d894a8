package health.countersign.fhirapi.bulk;

import health.countersign.fhirapi.search.OrganizationDataVisibility;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.SmartScope;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.platform.http.Problems;
import health.countersign.store.bulk.RemovedResource;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.ResourceRepository;
import java.time.Instant;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The sender of a Bulk Data request.
 *
 * @param caller the sender, with only the {@code system/} scopes of its token
 * @param visibility the data that the sender's organization can see
 */
public record ExportClient(Caller caller, OrganizationDataVisibility visibility) {
    /**
     * Returns the client for a verified token.
     *
     * @throws ProblemException with status 403 unless the token has a {@code system/} scope that allows searching
     */
    public static ExportClient of(Caller sender, OrganizationDataVisibility visibility) {
        Set<String> scopes = sender.scopes().stream()
                .filter(scope -> scope.startsWith("system/"))
                .collect(Collectors.toSet());
        Caller system = new Caller(sender.organization(), scopes, sender.subject(), sender.requestTime());
        if (sender.isGuardian()
                || system.resourceScopes(SmartScopeOperation.SEARCH).isEmpty()) {
            throw Problems.forbidden("A bulk export requires a token with a system scope, such as system/*.rs.");
        }
        return new ExportClient(system, visibility);
    }

    /** Returns this client for access decisions at a later time. */
    ExportClient at(Instant time) {
        return new ExportClient(caller.at(time), visibility);
    }

    /** Returns whether every scope can be evaluated for a removed resource, of which only categories are retained. */
    boolean hasOnlyCategoryLimits() {
        String prefix = "category=";
        return caller.resourceScopes(SmartScopeOperation.SEARCH).stream()
                .map(SmartScope::query)
                .filter(query -> !query.isEmpty())
                .allMatch(query -> query.startsWith(prefix)
                        && !query.contains("&")
                        && Stream.of(query.substring(prefix.length()).split(",", -1))
                                .map(token -> token.replaceFirst(".*(\\||%7[Cc])", ""))
                                .allMatch(RemovedResource.CATEGORIES::contains));
    }

    ResourceAccessPolicy access(SqlSession session) {
        return ResourceAccessPolicy.of(new ResourceRepository(session), caller, SmartScopeOperation.SEARCH);
    }
}
