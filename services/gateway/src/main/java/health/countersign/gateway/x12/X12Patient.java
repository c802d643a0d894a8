package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.chart.reading.PreferredName;
import health.countersign.fhir.identity.IdentityDecision;
import health.countersign.fhir.identity.PatientIdentityComparator;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.gateway.x12.syntax.Segment;
import health.countersign.platform.operations.WallClock;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A patient as an X12 transaction describes them.
 *
 * @param name the NM1 segment
 * @param demographics the DMG segment, or {@link Segment#NONE}
 */
public record X12Patient(Segment name, Segment demographics) {
    private static final int MAX_FAMILY_NAME = 60;
    private static final int MAX_GIVEN_NAME = 35;
    private static final int MAX_MIDDLE_NAME = 25;
    private static final int MAX_SUFFIX = 10;
    private static final Map<String, String> SEXES = Map.of("F", "female", "M", "male");

    /** Returns a copy of an NM1 segment with the preferred name of a FHIR person, if it has a family name. */
    public static Segment withNameOf(JsonNode person, Segment nm1, TextLimiter limiter) {
        return preferredName(person)
                .map(name -> withName(
                        nm1, name.path("family").asText(), name.at("/given/0").asText(), limiter))
                .orElse(nm1);
    }

    /** Works like {@link #withNameOf}, and also sets the middle names and the suffix, which tell relatives apart. */
    public static Segment withFullNameOf(JsonNode person, Segment nm1, TextLimiter limiter) {
        return preferredName(person)
                .map(name -> withNameOf(person, nm1, limiter)
                        .with(5, limiter.fit(words(name, "given", 1), MAX_MIDDLE_NAME, "the middle name" + place(nm1)))
                        .with(7, limiter.fit(words(name, "suffix", 0), MAX_SUFFIX, "the name suffix" + place(nm1))))
                .orElse(nm1);
    }

    static Segment withName(Segment nm1, String family, String given, TextLimiter limiter) {
        return nm1.with(2, "1")
                .with(3, limiter.fit(family, MAX_FAMILY_NAME, "the family name" + place(nm1)))
                .with(4, limiter.fit(given, MAX_GIVEN_NAME, "the given name" + place(nm1)));
    }

    private static Optional<JsonNode> preferredName(JsonNode person) {
        List<JsonNode> names = person.path("name")
                .valueStream()
                .filter(name -> name.has("family"))
                .toList();
        return PreferredName.among(names, WallClock.system().instant());
    }

    private static String words(JsonNode name, String field, int skipped) {
        return name.path(field)
                .valueStream()
                .skip(skipped)
                .filter(JsonNode::isTextual)
                .map(JsonNode::asText)
                .collect(Collectors.joining(" "));
    }

    private static String place(Segment nm1) {
        return " in NM1 (" + nm1.get(1) + ")";
    }

    /** Returns the birth date if there is one. Throws an {@link X12Exception} if it is invalid. */
    public Optional<LocalDate> birthDate() {
        return Optional.of(demographics.get(2))
                .filter(text -> !text.isEmpty())
                .map(text -> ElementParser.day(text, "DMG02"));
    }

    /** Compares the name, the birth date and the sex with those of a stored FHIR Patient. */
    public IdentityDecision compareWith(JsonNode stored) {
        ObjectNode patient = FhirServer.JSON.createObjectNode();
        patient.putArray("name")
                .addObject()
                .put("family", name.get(3))
                .putArray("given")
                .add(name.get(4))
                .add(name.get(5));
        birthDate().ifPresent(date -> patient.put("birthDate", date.toString()));
        patient.put("gender", SEXES.getOrDefault(demographics.get(3), "unknown"));
        return PatientIdentityComparator.compare(stored, patient);
    }
}
