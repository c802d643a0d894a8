package health.countersign.store.erased;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FieldPath;
import health.countersign.fhir.value.Identifier;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The elements of a Patient that identify a person, normalized so that case, accents and punctuation are ignored. */
record NormalizedPatientDemographics(JsonNode patient) {
    private static final Pattern ACCENTS = Pattern.compile("\\p{M}+");
    private static final Pattern SEPARATORS = Pattern.compile("[^\\p{L}\\p{N}]+");

    /** Splits a string into lowercase words without accents. */
    static List<String> words(String text) {
        String plain = ACCENTS.matcher(Normalizer.normalize(text, Normalizer.Form.NFKD))
                .replaceAll("");
        return SEPARATORS
                .splitAsStream(plain.toLowerCase(Locale.ROOT).replace("ß", "ss"))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    /** Returns only the letters and digits of a string, in lowercase and without accents. */
    static String normalize(String text) {
        return String.join("", words(text));
    }

    String id() {
        return patient.path("id").asText("");
    }

    /**
     * Returns whether the id is a UUID. Other ids are not unique: many source systems have a Patient with the id {@code
     * 1}, for example.
     */
    boolean hasUniqueId() {
        return FhirReference.isUuid(id());
    }

    String birthDate() {
        return patient.path("birthDate").asText("");
    }

    List<Identifier> identifiers() {
        return Identifier.at(patient, "identifier").stream()
                .map(identifier -> new Identifier(identifier.system(), normalize(identifier.value())))
                .filter(identifier -> !identifier.value().isEmpty())
                .toList();
    }

    /**
     * Returns the Patient's names, each with its words normalized and sorted: "John Doe" becomes "doe john". Uses the
     * family name and first given name, or {@code HumanName.text} if both are absent.
     */
    List<String> names() {
        return values("name")
                .map(name -> name.has("family") || name.has("given")
                        ? name.path("family").asText("") + " "
                                + name.at("/given/0").asText("")
                        : name.path("text").asText(""))
                .map(name -> words(name).stream().sorted().collect(Collectors.joining(" ")))
                .filter(name -> !name.isEmpty())
                .toList();
    }

    /** Returns the strings at dotted paths such as {@code name.given}. */
    Stream<String> strings(String... paths) {
        return Stream.of(paths).flatMap(this::values).map(JsonNode::asText);
    }

    private Stream<JsonNode> values(String path) {
        return FieldPath.of(path).all(patient);
    }
}
