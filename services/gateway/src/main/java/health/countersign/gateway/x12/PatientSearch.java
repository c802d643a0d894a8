package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.gateway.delivery.FhirServer;
import io.vertx.core.Future;
import java.text.Normalizer;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds whom a claim is about. A number says nothing of who gave it, so the birth date must agree, too. */
final class PatientSearch {
    private PatientSearch() {}

    /**
     * A Patient who fits.
     *
     * @param number by which, as {@code system|value}
     */
    record Found(String id, String number) {}

    /** The medical record number, the member id of a patient who is the subscriber, and the claim's own number. */
    static List<String> numbers(SentClaim sent) {
        return Stream.of(
                        sent.own().first("REF", "EA").get(2), sent.patientName().get(9), sent.number())
                .filter(number -> !number.isEmpty())
                .distinct()
                .toList();
    }

    static Optional<LocalDate> birthDate(SentClaim sent) {
        return Optional.of(sent.demographics().get(2))
                .filter(text -> !text.isEmpty())
                .map(text -> Values.day(text, "DMG02"));
    }

    /** Those with the first of the numbers that anybody has; several organizations may each have a Patient. */
    static Future<List<Found>> find(SentClaim sent, FhirServer fhir) {
        Future<List<Found>> found = Future.succeededFuture(List.of());
        for (String number : numbers(sent)) {
            found = found.compose(earlier -> !earlier.isEmpty()
                    ? Future.succeededFuture(earlier)
                    : fhir.search("Patient", Map.of("identifier", Searches.escaped(number)))
                            .map(patients -> patients.stream()
                                    .filter(patient -> fits(sent, patient))
                                    .flatMap(patient -> found(patient, number))
                                    .toList()));
        }
        return found;
    }

    private static Stream<Found> found(JsonNode patient, String number) {
        return patient.path("identifier")
                .valueStream()
                .filter(identifier -> identifier.path("value").asText().equals(number))
                .limit(1)
                .map(identifier -> new Found(
                        patient.path("id").asText(), identifier.path("system").asText() + "|" + number));
    }

    /** Where one of the two has no birth date, the family name must do. */
    private static boolean fits(SentClaim sent, JsonNode patient) {
        String born = patient.path("birthDate").asText();
        Optional<String> said = birthDate(sent).map(LocalDate::toString);
        if (said.filter(day -> !day.startsWith(born)).isPresent()) {
            return false;
        }
        String family = letters(sent.patientName().get(3));
        return said.filter(born::equals).isPresent()
                || (!family.isEmpty()
                        && patient.path("name")
                                .valueStream()
                                .anyMatch(name ->
                                        letters(name.path("family").asText()).equals(family)));
    }

    private static String letters(String name) {
        return Normalizer.normalize(name, Normalizer.Form.NFD)
                .replaceAll("\\P{L}", "")
                .toUpperCase(Locale.ROOT);
    }
}
