package health.countersign.member.audit;

import health.countersign.domain.CardId;
import health.countersign.member.access.ApiScopes;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.FhirPermissionExtent;
import health.countersign.platform.auth.SmartScope;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.store.audit.AuditLogTable.AccessEvent;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.PartialCardTable;
import health.countersign.store.ledger.RestrictedChangeTable;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides how much of an audit log entry a caller sees. Patients do not see text that can name other patients.
 * Guardians, callers with limited scopes and the staff of a former holder do not see text that can name a restricted
 * entry. Use an instance for one request only.
 */
public final class AuditEntryReadPolicy {
    /** Matches a description from its first resource type, reference or query to its end. */
    private static final Pattern RESOURCE =
            Pattern.compile("( (of|for))? ([A-Z]|\\S*[/?=:]).*|(?<=^trace) .*", Pattern.DOTALL);

    private final SqlSession session;
    private final boolean forPatient;
    private final boolean isLimited;
    private final Map<CardId, Boolean> hidesResources = new HashMap<>();

    /**
     * Creates the policy for one request.
     *
     * @param forPatient whether the caller reads with the scopes of a patient or a guardian
     */
    public AuditEntryReadPolicy(SqlSession session, Caller caller, boolean forPatient) {
        this.session = session;
        this.forPatient = forPatient;
        this.isLimited =
                caller.hasGuardianLimits() || !(caller.hasScope(ApiScopes.AUDIT) || readsAllTypes(caller, forPatient));
    }

    /** Returns whether the scopes cover every resource on the cards whose audit log the caller reads. */
    private static boolean readsAllTypes(Caller caller, boolean forPatient) {
        return Stream.of(SmartScopeOperation.READ, SmartScopeOperation.SEARCH)
                .map(permission -> caller.access(permission, SmartScope.ANY))
                .anyMatch(extent ->
                        extent == FhirPermissionExtent.ALL || (forPatient && extent == FhirPermissionExtent.PATIENT));
    }

    /** Returns the entry as the caller may see it. */
    public AccessEvent redact(AccessEvent stored) {
        AccessEvent entry = forPatient ? PatientAuditLogRedactor.redact(stored) : stored;
        // A limited caller sees no resource names at all. Otherwise the gaps would point to the restricted entries.
        boolean hidden = isLimited
                || (!forPatient
                        && hidesResources.computeIfAbsent(entry.card(), this::isFormerHolderOfRestrictedEntries));
        return hidden
                ? entry.withText(
                        RESOURCE.matcher(entry.what()).replaceFirst(""),
                        entry.reason().map(PurposeOfUseParser::code))
                : entry;
    }

    private boolean isFormerHolderOfRestrictedEntries(CardId card) {
        return new PartialCardTable(session)
                        .of(card).stream()
                                .anyMatch(cause -> cause == PartialCardTable.Cause.NO_LONGER_PARTY
                                        || cause == PartialCardTable.Cause.NO_LONGER_READER)
                && !new RestrictedChangeTable(session).of(card).isEmpty();
    }
}
