package health.countersign.claims.authorization;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.OrganizationId;
import health.countersign.store.receivable.AuthorizationIndexTable;
import health.countersign.store.receivable.AuthorizationIndexTable.Selection;
import java.time.Instant;
import java.time.Year;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A list of prior authorizations with its filters.
 *
 * @param year the year of the first request, in UTC
 */
public record AuthorizationQuery(
        AuthorizationList list, Optional<OrganizationId> author, Optional<OrganizationId> payer, Optional<Year> year) {

    /** Returns the index rows for the lists that an authorization is on. */
    public static Stream<AuthorizationIndexTable.Listing> listingsOf(JsonNode row) {
        long due = AuthorizationPosition.of(row).deadline().due();
        return Stream.of(AuthorizationList.values())
                .filter(list -> list.includes(row))
                .map(list -> new AuthorizationIndexTable.Listing(selectionOf(list, row), due));
    }

    private static Selection selectionOf(AuthorizationList list, JsonNode row) {
        Year year = Year.from(Instant.parse(row.path("requested").asText()).atOffset(ZoneOffset.UTC));
        return new Selection(
                list.indexName(),
                row.path("author").asText(),
                row.path("payerMember").asText(),
                year.toString());
    }

    public Selection selection() {
        return new Selection(
                list.indexName(),
                author.map(OrganizationId::value).orElse(""),
                payer.map(OrganizationId::value).orElse(""),
                year.map(Year::toString).orElse(""));
    }

    public boolean matches(JsonNode row) {
        return list.includes(row) && selectionOf(list, row).matchingQueries().anyMatch(selection()::equals);
    }
}
