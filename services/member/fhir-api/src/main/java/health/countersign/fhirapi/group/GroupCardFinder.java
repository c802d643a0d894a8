package health.countersign.fhirapi.group;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.fhir.search.DateInterval;
import health.countersign.platform.http.ProblemException;
import health.countersign.store.bulk.GroupTable;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Finds the cards of the current members of a Group. */
public record GroupCardFinder(SqlSession session) {
    /** Returns a stored Group, or throws a 404 problem. */
    public GroupTable.Group require(String id) {
        return Optional.of(id)
                .filter(GroupParser::isValidId)
                .flatMap(new GroupTable(session)::find)
                .orElseThrow(() -> new ProblemException(404, "not-found", "Not found", "The Group does not exist."));
    }

    /**
     * Returns the ids of the members' cards, including linked cards. Each id maps to the earliest arrival time to
     * export from the card. That is {@code since}, unless the member has joined or been linked since then: the client
     * has not received any of a new member's data. All times are in epoch milliseconds.
     *
     * @param now the time at which a membership must be in effect
     */
    public NavigableMap<String, Long> cards(String id, long since, long now) {
        require(id);
        NavigableMap<String, Long> cards = new TreeMap<>();
        for (GroupTable.Membership membership : new GroupTable(session).members(id)) {
            JsonNode member = GroupParser.tree(membership.member().body());
            long start = date(member.at("/period/start")).map(DateInterval::low).orElse(Long.MIN_VALUE);
            long end = date(member.at("/period/end")).map(DateInterval::high).orElse(Long.MAX_VALUE);
            if (!member.path("inactive").asBoolean() && start <= now && now < end) {
                Set<CardId> linked =
                        new LinkedCardFinder(session).of(membership.member().card());
                boolean isNew = Math.max(start, membership.added()) >= since || mayBeNewlyLinked(linked, since);
                linked.forEach(card -> cards.merge(card.value(), isNew ? Long.MIN_VALUE : since, Math::min));
            }
        }
        return cards;
    }

    /** A link is part of a Patient, so cards cannot have been linked unless one of their Patients has changed. */
    private boolean mayBeNewlyLinked(Set<CardId> linked, long since) {
        return linked.size() > 1
                && linked.stream()
                        .flatMap(card -> new ResourceRepository(session).ofCard(card, "Patient").stream())
                        .anyMatch(patient -> patient.changed() >= since);
    }

    private static Optional<DateInterval> date(JsonNode value) {
        return value.isTextual() ? DateInterval.of(value.textValue()) : Optional.empty();
    }
}
