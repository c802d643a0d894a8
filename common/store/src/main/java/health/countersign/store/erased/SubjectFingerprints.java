package health.countersign.store.erased;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhir.identity.MessageSubject;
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

    /** Returns the probes that prove a match: an identifier together with the name. */
    List<String> conclusive() {
        return patient.identifiers().stream()
                .flatMap(identifier -> patient.names().stream()
                        .flatMap(name -> Stream.of("identifier and name", WITH_NAME)
                                .map(kind -> join(kind, identifier.value(), name))))
                .toList();
    }

    /** Returns the probes that can also match a relative, because a family can share an identifier. */
    List<String> byIdentifier() {
        List<String> probes = new ArrayList<>();
        for (Identifier identifier : patient.identifiers()) {
            if (!identifier.system().isEmpty()) {
                probes.add(join("identifier", identifier.system(), identifier.value()));
            } else if (patient.names().isEmpty() && patient.birthDate().isEmpty()) {
                probes.add(ofValue(identifier.value()));
            }
            if (!patient.birthDate().isEmpty()) {
                probes.add(join("identifier and birth date", identifier.value(), patient.birthDate()));
                probes.add(join(WITH_BIRTH_DATE, identifier.value(), patient.birthDate()));
            }
        }
        return probes;
    }

    /** Returns the probes that can also match a namesake. */
    List<String> byDemographics() {
        return patient.names().stream()
                .map(name -> join("name and birth date", name, patient.birthDate()))
                .toList();
    }

    private static String join(String... parts) {
        return ErasedResourceFingerprints.join(parts);
    }
}
