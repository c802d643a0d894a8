package health.countersign.member.audit;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Role;
import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.store.audit.AuditAction;
import health.countersign.store.audit.AuditActor;
import health.countersign.store.audit.AuditLogTable;
import health.countersign.store.engine.SqlSession;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * One page of the accesses to a card that one organization's service has recorded in its audit log.
 *
 * @param reads the accesses, newest first
 * @param earlier the number of accesses that are older than those on this page
 */
public record RedactedAccessLogPage(List<RedactedAccessRecord> reads, long earlier) {
    /**
     * Selects a page of an organization's access audit log. Paging goes backward from the newest entry.
     *
     * @param earlier empty for the newest page. For the next older page, pass the {@code earlier} value from the
     *     previous response. That value is the number of older entries that remain.
     * @param withWrites whether to include submitted changes and log requests
     */
    public record Page(Optional<Long> earlier, int limit, boolean withWrites) {
        public Page(Optional<Long> earlier, int limit) {
            this(earlier, limit, false);
        }

        /** Returns the URL query string that requests this page. */
        public String query() {
            return "limit=" + limit + earlier.map(count -> "&earlier=" + count).orElse("")
                    + (withWrites ? "&writes=true" : "");
        }
    }

    /** Reads a page from this organization's own audit log. */
    public static RedactedAccessLogPage of(SqlSession session, CardId card, Page page) {
        AuditLogTable auditLog = new AuditLogTable(session);
        long total = auditLog.count(card, page.withWrites());
        long end = Math.min(total, page.earlier().orElse(total));
        long begin = Math.max(0, end - page.limit());
        List<RedactedAccessRecord> reads =
                new ArrayList<>(auditLog.page(card, page.withWrites(), begin, (int) (end - begin)).stream()
                        .map(event -> RedactedAccessRecord.of(event, page.withWrites()))
                        .toList());
        Collections.reverse(reads);
        return new RedactedAccessLogPage(reads, begin);
    }

    /**
     * Parses the response of another organization's service. Unexpected fields are dropped, so the result has no user
     * names even if that service sent some.
     *
     * @throws IllegalArgumentException if the response does not have the expected structure
     */
    static RedactedAccessLogPage of(Object tree) {
        if (tree instanceof Map<?, ?> response
                && response.get("reads") instanceof List<?> reads
                && response.get("earlier") instanceof Long earlier
                && earlier >= 0) {
            return new RedactedAccessLogPage(
                    reads.stream().map(RedactedAccessLogPage::read).toList(), earlier);
        }
        throw new IllegalArgumentException(
                "an audit log page must be an object with a 'reads' array and a non-negative number in 'earlier'");
    }

    private static RedactedAccessRecord read(Object tree) {
        if (tree instanceof Map<?, ?> read
                && read.get("at") instanceof Long at
                && read.get("organization") instanceof String organization) {
            return new RedactedAccessRecord(
                    at,
                    new OrganizationId(organization),
                    Optional.ofNullable(read.get("purpose"))
                            .map(purpose -> PurposeOfUseParser.code(purpose.toString())),
                    Stream.of(AuditAction.values())
                            .filter(action -> action.wire().equals(read.get("action")))
                            .findFirst(),
                    Stream.of(AuditActor.values())
                            .filter(actor -> actor.wire().equals(read.get("actor")))
                            .findFirst());
        }
        throw new IllegalArgumentException("expected each element of 'reads' to have 'at' and 'organization'");
    }

    /** Returns the JSON representation for API callers. */
    public ObjectNode json(OrganizationId service, ConsortiumDocument document) {
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("organization", service.value());
        ArrayNode list = body.putArray("reads");
        for (RedactedAccessRecord read : reads) {
            ObjectNode node = list.addObject()
                    .put("at", read.at())
                    .put("organization", read.organization().value());
            ArrayNode roles = node.putArray("roles");
            document.organization(read.organization())
                    .ifPresent(reader -> new TreeSet<>(reader.roles())
                            .stream().map(Role::value).forEach(roles::add));
            read.purpose().ifPresent(purpose -> node.put("purpose", purpose));
            read.action().ifPresent(action -> node.put("action", action.wire()));
            read.actor().ifPresent(actor -> node.put("actor", actor.wire()));
        }
        return body.put("earlier", earlier);
    }
}
