package health.countersign.store.erased;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhir.identity.MessageSubject;
import health.countersign.fhir.identity.PersonName;
import health.countersign.fhir.identity.PlaceholderDetector;
import health.countersign.fhir.value.Identifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The fingerprint strings by which the patient of a gateway message is recognized as erased. As in {@link
 * ErasedResourceFingerprints}, their format must never change.
 *
 * @param patient a Patient with the values that the message states
 */
record SubjectFingerprints(NormalizedPatientDemographics patient) {
    private static final String WITH_NAME = "related identifier and name";
    private static final String WITH_BIRTH_DATE = "related identifier and birth date";

    static SubjectFingerprints of(MessageSubject subject) {
        ObjectNode patient = JsonNodeFactory.instance.objectNode().put("birthDate", subject.birthDate());
        patient.putArray("name")
                .addObject()
                .put("family", subject.family())
                .putArray("given")
                .add(subject.given());
        subject.identifiers()
                .forEach(identifier -> patient.withArrayProperty("identifier")
                        .addObject()
                        .put("system", identifier.system())
                        .put("value", identifier.value()));
        return new SubjectFingerprints(new NormalizedPatientDemographics(patient));
    }

    /** Returns the fingerprint of a normalized identifier without its system. */
    static String ofValue(String value) {
        return join("related identifier", value);
    }

    /** Returns the fingerprint of a ClaimResponse's id, by which a line of a check names the response. */
    static String ofResponse(String id) {
        return join("claim response", id);
    }

    /** Returns the fingerprint of one of the {@link #joinedNames}. */
    static String ofName(String joined) {
        return join("name", joined);
    }

    /** Returns each normalized family name joined with its first given name, in both orders and without spaces. */
    static Stream<String> joinedNames(JsonNode patient) {
        return patient.path("name").valueStream().flatMap(name -> {
            String family =
                    NormalizedPatientDemographics.normalize(name.path("family").asText(""));
            String given =
                    NormalizedPatientDemographics.normalize(name.at("/given/0").asText(""));
            return family.isEmpty() || given.isEmpty() ? Stream.empty() : Stream.of(family + given, given + family);
        });
    }

    /** Returns the fingerprints to store for the normalized identifiers in an erased patient's resources. */
    static List<String> stored(List<JsonNode> patients, Set<String> values) {
        Set<String> names = new HashSet<>();
        Set<String> birthDates = new HashSet<>();
        patients.stream().map(NormalizedPatientDemographics::new).forEach(version -> {
            names.addAll(version.names());
            birthDates.add(version.birthDate());
        });
        birthDates.remove("");
        List<String> fingerprints = new ArrayList<>();
        for (String value : values) {
            fingerprints.add(ofValue(value));
            names.forEach(name -> fingerprints.add(join(WITH_NAME, value, name)));
            birthDates.forEach(date -> fingerprints.add(join(WITH_BIRTH_DATE, value, date)));
        }
        return fingerprints;
    }

    /** Returns whether the given name is one that newborn twins share, such as "Baby Girl". */
    boolean hasPlaceholderName() {
        return PersonName.of(patient.patient()).stream().anyMatch(PlaceholderDetector::hasPlaceholderGivenName);
    }

    List<String> byIdentifierAndName() {
        return patient.identifiers().stream()
                .flatMap(identifier -> patient.names().stream()
                        .flatMap(name -> Stream.of("identifier and name", WITH_NAME)
                                .map(kind -> join(kind, identifier.value(), name))))
                .toList();
    }

    List<String> byIdentifierAndBirthDate() {
        return patient.identifiers().stream()
                .filter(identifier -> !patient.birthDate().isEmpty())
                .flatMap(identifier -> Stream.of("identifier and birth date", WITH_BIRTH_DATE)
                        .map(kind -> join(kind, identifier.value(), patient.birthDate())))
                .toList();
    }

    /** Returns the probes for the identifiers that have a system. */
    List<String> byRecordNumber() {
        return recordNumbers().map(SubjectFingerprints::ofRecordNumber).toList();
    }

    /** Returns two probes for each identifier that has a system, because it can also be an account number. */
    List<List<String>> ofEachRecordNumber() {
        return recordNumbers()
                .map(identifier -> List.of(ofRecordNumber(identifier), ofValue(identifier.value())))
                .toList();
    }

    private Stream<Identifier> recordNumbers() {
        return patient.identifiers().stream()
                .filter(identifier -> !identifier.system().isEmpty());
    }

    private static String ofRecordNumber(Identifier identifier) {
        return join("identifier", identifier.system(), identifier.value());
    }

    /** Returns the probes for a subject of whom only values are known, such as the words of a report line. */
    List<String> byBareIdentifier() {
        boolean anonymous = patient.names().isEmpty() && patient.birthDate().isEmpty();
        return patient.identifiers().stream()
                .filter(identifier -> anonymous && identifier.system().isEmpty())
                .map(identifier -> ofValue(identifier.value()))
                .toList();
    }

    List<String> byNameAndBirthDate() {
        return patient.names().stream()
                .map(name -> join("name and birth date", name, patient.birthDate()))
                .toList();
    }

    private static String join(String... parts) {
        return ErasedResourceFingerprints.join(parts);
    }
}
