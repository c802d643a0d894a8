package health.countersign.gateway.x12;

import static health.countersign.gateway.x12.FhirSearchEncoder.parameter;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.gateway.delivery.MemberServiceConnection;
import health.countersign.gateway.journal.UndeliveredReason;
import health.countersign.gateway.x12.ClaimPatientMatcher.MatchedPatient;
import health.countersign.gateway.x12.ElementParser.DateRange;
import health.countersign.gateway.x12.syntax.Loop;
import health.countersign.gateway.x12.syntax.X12Exception;
import health.countersign.platform.SequentialFutures;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the Encounter that each service line of an X12 claim charges for. The finder queries the Countersign service of
 * the gateway's own organization. That service forwards the query to organizations that are allowed to read Encounters.
 */
record ClaimEncounterFinder(MemberServiceConnection service, X12Settings settings) {
    private static final String NOTE_PREFIX = "VISIT ";
    private static final int MAX_PROVIDERS = 10;

    /**
     * The X12 entity codes (NM101) of a claim's providers, in this order: rendering provider, attending provider,
     * operating provider, facility and billing provider.
     */
    private static final List<String> PROVIDERS = List.of("82", "71", "72", "77", "85");

    /** In any zone, an instant has the same date as in one of these. */
    private static final List<String> EXTREME_ZONES = List.of("UTC", "-12:00", "+14:00");

    /** A visit, and the id of the Patient on whose card it was found. */
    record Visit(String reference, String start, String patient) {}

    private record VisitQuery(DateRange days, List<String> providers) {}

    /** Returns one visit per service line. Fails with an {@link X12Exception} if a line matches no visit or several. */
    Future<List<Visit>> find(Parsed837Claim claim, List<MatchedPatient> patients) {
        List<VisitQuery> lines = claim.lines().stream()
                .map(line -> new VisitQuery(Claim837Mapper.visitDates(claim, line), providers(claim, line)))
                .toList();
        List<VisitQuery> queries = lines.stream().distinct().toList();
        return cards(patients)
                .compose(cards -> SequentialFutures.map(queries, visitQuery -> findOne(claim, visitQuery, cards)))
                .map(visits -> lines.stream()
                        .map(line -> visits.get(queries.indexOf(line)))
                        .toList());
    }

    /** Returns the NPIs of a line's providers, most specific first. */
    private static List<String> providers(Parsed837Claim claim, Loop line) {
        return PROVIDERS.stream()
                .flatMap(role ->
                        Stream.of(line, claim.claimLevel(), claim.provider()).map(loop -> loop.first("NM1", role)))
                .filter(name -> name.get(8).equals("XX") && !name.get(9).isEmpty())
                .map(name -> name.get(9))
                .distinct()
                .limit(MAX_PROVIDERS)
                .toList();
    }

    /**
     * Returns a map from card id to Patient id for the given Patients. Each card id is read from the change that wrote
     * the Patient. Searching for the card by patient identifier would be unsafe, because twins can share an identifier.
     */
    private Future<Map<String, String>> cards(List<MatchedPatient> patients) {
        Map<String, String> cards = new LinkedHashMap<>();
        return SequentialFutures.each(
                        patients,
                        patient -> service.getJson("/v1/proposals/" + patient.version())
                                .onSuccess(change ->
                                        cards.putIfAbsent(change.path("card").asText(), patient.id())))
                .map(cards);
    }

    /** The date of a visit that is recorded in UTC depends on the zone. Without a zone, all zones must agree. */
    private Future<Visit> findOne(Parsed837Claim claim, VisitQuery visitQuery, Map<String, String> cards) {
        List<String> zones = settings.zone().map(List::of).orElse(EXTREME_ZONES);
        return SequentialFutures.map(zones, zone -> search(claim, query(claim, visitQuery, zone), cards))
                .map(results -> {
                    if (results.stream().map(Set::copyOf).distinct().count() > 1) {
                        throw new X12Exception(
                                UndeliveredReason.TIME_ZONE_MISSING, UndeliveredReason.explainMissingZone("x12.zone"));
                    }
                    return requireSingle(results.get(0), visitQuery);
                });
    }

    private Future<List<Visit>> search(Parsed837Claim claim, String query, Map<String, String> cards) {
        Map<String, Visit> visits = new LinkedHashMap<>();
        return SequentialFutures.map(
                        cards.keySet(),
                        card -> service.getJson("/v1/cards/" + card + "/visits?" + query)
                                .map(response -> {
                                    if (response.has("withheld")) {
                                        throw new X12Exception(
                                                "visit-unknown",
                                                response.path("withheld").asText());
                                    }
                                    for (JsonNode visit : response.path("visits")) {
                                        String reference =
                                                visit.path("reference").asText();
                                        visits.putIfAbsent(
                                                reference,
                                                new Visit(
                                                        reference,
                                                        visit.path("start").asText(),
                                                        cards.get(card)));
                                    }
                                    return card;
                                }))
                .map(asked -> preferNamed(claim, visits));
    }

    /** The service compares the note only with the visits of one card, but linked cards can each have a visit. */
    private static List<Visit> preferNamed(Parsed837Claim claim, Map<String, Visit> byReference) {
        Visit named = byReference.get(visitNumber(claim));
        return named == null ? List.copyOf(byReference.values()) : List.of(named);
    }

    private static Visit requireSingle(List<Visit> visits, VisitQuery visitQuery) {
        String description = "%s with the NPI %s".formatted(visitQuery.days, String.join(" or ", visitQuery.providers));
        if (visits.isEmpty()) {
            throw new X12Exception("visit-unknown", "The patient has no confirmed visit on " + description + ".");
        }
        if (visits.size() > 1) {
            throw new X12Exception(
                    "visit-ambiguous",
                    ("The claim is ambiguous, because the patient has %d visits on %s: %s."
                                    + " Name the billed visit in a note segment: NTE*ADD*%sEncounter/...")
                            .formatted(
                                    visits.size(),
                                    description,
                                    visits.stream()
                                            .limit(MAX_PROVIDERS)
                                            .map(visit -> visit.reference + " starting " + visit.start)
                                            .collect(Collectors.joining(", ")),
                                    NOTE_PREFIX));
        }
        return visits.get(0);
    }

    /** Returns the visit's reference or number from the claim's note, or else the claim number. */
    private static String visitNumber(Parsed837Claim claim) {
        return claim.claimLevel()
                .all("NTE")
                .map(note -> note.get(2))
                .filter(note -> note.startsWith(NOTE_PREFIX))
                .map(note -> note.substring(NOTE_PREFIX.length()).strip())
                .findFirst()
                .orElse(claim.number());
    }

    private String query(Parsed837Claim claim, VisitQuery visitQuery, String zone) {
        List<String> query = new ArrayList<>(List.of(
                parameter("from", visitQuery.days.from()),
                parameter("to", visitQuery.days.to()),
                parameter("zone", zone),
                parameter("number", visitNumber(claim))));
        visitQuery.providers.forEach(npi -> query.add(parameter("provider", Claim837Mapper.NPI + "|" + npi)));
        visitQuery.providers.stream()
                .map(settings.providers()::get)
                .filter(Objects::nonNull)
                .findFirst()
                .ifPresent(author -> query.add(parameter("author", author.value())));
        return String.join("&", query);
    }
}
