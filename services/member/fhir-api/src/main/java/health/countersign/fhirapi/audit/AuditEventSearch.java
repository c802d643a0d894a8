package health.countersign.fhirapi.audit;

import health.countersign.domain.CardId;
import health.countersign.fhir.search.DateCondition;
import health.countersign.fhir.search.DateInterval;
import health.countersign.fhir.search.SearchException;
import health.countersign.fhirapi.search.SearchQuery;
import health.countersign.store.audit.AuditLogQuery;
import health.countersign.store.audit.AuditLogQuery.Position;
import health.countersign.store.audit.AuditLogTable.LoggedAccess;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.LinkedCardFinder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The parsed parameters of an AuditEvent search by patient, user and time. */
public final class AuditEventSearch {
    private static final String CURSOR = "_cursor";
    private static final int DEFAULT_COUNT = 100;
    private static final int MAX_COUNT = 1_000;

    /** The parameters that were applied, without the cursor. */
    private final List<Map.Entry<String, String>> applied = new ArrayList<>();

    private Optional<String> patient = Optional.empty();
    private Optional<String> subject = Optional.empty();
    private long from = Long.MIN_VALUE;
    private long until = Long.MAX_VALUE;
    private int count = DEFAULT_COUNT;
    private Position before = Position.NEWEST;

    /**
     * A page of matches, newest first.
     *
     * @param next the query string of the next page; empty on the last page
     */
    public record Page(List<LoggedAccess> entries, Optional<String> next) {}

    /**
     * Parses a search. Throws a 400 problem if a parameter is invalid.
     *
     * @param lenient whether unknown parameters are ignored
     */
    public AuditEventSearch(List<Map.Entry<String, String>> parameters, boolean lenient) {
        for (Map.Entry<String, String> parameter : parameters) {
            try {
                accept(parameter, lenient);
            } catch (SearchException e) {
                throw SearchQuery.invalid(parameter.getKey(), e.getMessage());
            }
        }
    }

    private void accept(Map.Entry<String, String> parameter, boolean lenient) {
        if (parameter.getKey().equals(CURSOR)) {
            before = position(parameter.getValue());
        } else if (apply(parameter.getKey(), parameter.getValue())) {
            applied.add(parameter);
        } else if (!lenient && !SearchQuery.isIgnored(parameter.getKey())) {
            throw new SearchException("AuditEvent can be searched by patient, agent:identifier, altid and date.");
        }
    }

    private boolean apply(String name, String value) {
        switch (name) {
            case "patient" -> patient = single(patient, value.replaceFirst("^(.*/)?Patient/", ""));
            case "altid", "agent:identifier" -> subject = single(subject, value);
            case "agent" -> throw new SearchException("Users are not resources. Use agent:identifier=[token subject].");
            case "date" -> narrow(DateCondition.of(value));
            case "_count" -> count = count(value);
            case "_sort" -> require(value.equals("-date"), "AuditEvents can be sorted only by -date.");
            default -> {
                return false;
            }
        }
        return true;
    }

    private static Optional<String> single(Optional<String> earlier, String value) {
        List<String> values = SearchQuery.list(value);
        require(earlier.isEmpty() && !value.isEmpty() && values.size() == 1, "The parameter takes exactly one value.");
        return Optional.of(values.get(0));
    }

    private void narrow(DateCondition condition) {
        DateInterval given = condition.interval();
        DateInterval range = switch (condition.prefix()) {
            case EQ -> given;
            case GE -> new DateInterval(given.low(), Long.MAX_VALUE);
            case GT, SA -> new DateInterval(given.high(), Long.MAX_VALUE);
            case LE -> new DateInterval(Long.MIN_VALUE, given.high());
            case LT, EB -> new DateInterval(Long.MIN_VALUE, given.low());
            case NE -> throw new SearchException("The prefix ne is not supported for AuditEvent.");
        };
        from = Math.max(from, range.low());
        until = Math.min(until, range.high());
    }

    private static int count(String value) {
        require(value.matches("[1-9]\\d{0,8}"), "The value must be a positive integer.");
        return Math.min(MAX_COUNT, Integer.parseInt(value));
    }

    private static Position position(String cursor) {
        require(
                cursor.matches("\\d{1,18}-\\d{1,18}"),
                "The cursor is invalid. Use the link to the next page unchanged.");
        String[] parts = cursor.split("-", 2);
        return new Position(Long.parseLong(parts[0]), Long.parseLong(parts[1]));
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new SearchException(problem);
        }
    }

    /** Returns the query string of the first page. It has only the parameters that were applied. */
    public String text() {
        return SearchQuery.text(applied);
    }

    /**
     * Runs the search. A search by patient covers the patient's linked cards.
     *
     * @param allowed the cards to which the caller is limited, if any
     */
    public Page run(SqlSession session, Optional<Set<CardId>> allowed) {
        Optional<Set<CardId>> cards = patient.map(id -> new LinkedCardFinder(session)
                        .ofPatient(id).stream()
                                .filter(card ->
                                        allowed.map(own -> own.contains(card)).orElse(true))
                                .collect(Collectors.toSet()))
                .or(() -> allowed);
        List<LoggedAccess> found = new AuditLogQuery(cards, subject, from, until).page(session, before, count + 1);
        if (found.size() <= count) {
            return new Page(found, Optional.empty());
        }
        LoggedAccess last = found.get(count - 1);
        String cursor = CURSOR + "=" + last.event().at() + "-" + last.position().length();
        return new Page(found.subList(0, count), Optional.of(applied.isEmpty() ? cursor : text() + "&" + cursor));
    }
}
