package health.countersign.gateway.hl7v2;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.gateway.delivery.Outcome;
import health.countersign.gateway.hl7v2.map.Entry;
import health.countersign.gateway.hl7v2.map.Subject;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes what a message says about one patient: finds the Patient and the entries that are there, and sends the rest.
 */
record PatientDelivery(FhirServer fhir, Subject subject, String organization) {
    private static final int IDS_AT_ONCE = 100;

    Future<Outcome> run() {
        return find().compose(known -> known.isPresent() ? known(known.get()) : unknown());
    }

    Future<Optional<ObjectNode>> find() {
        String numbers = subject.numbers().stream().map(PatientDelivery::token).collect(Collectors.joining(","));
        return fhir.search("Patient", Map.of("identifier", numbers)).map(this::choose);
    }

    private Future<Outcome> unknown() {
        return switch (subject.role()) {
            case AMENDS -> Future.succeededFuture(Outcome.delivered(List.of()));
            case NEEDS ->
                Future.succeededFuture(Outcome.waits("No patient has the number " + token(first())
                        + ". A hospital has to register the patient,"
                        + " or the endpoint's 'systems' lacks the assigning authority."));
            case REGISTERS, MENTIONS -> {
                NextVersions next = new NextVersions(ownId(), List.of());
                next.add(subject.patient().fresh().put("id", ownId()));
                yield write(next);
            }
        };
    }

    private Future<Outcome> known(ObjectNode patient) {
        boolean updates = subject.role() == Subject.Role.REGISTERS || subject.role() == Subject.Role.AMENDS;
        if (!updates && isAnother(patient, subject.patient().fresh())) {
            return Future.succeededFuture(Outcome.refused("The number " + token(first())
                    + " belongs to a patient with another name and birth date. Correct the message, or the patient."));
        }
        String id = patient.path("id").asText();
        return stored(id).compose(stored -> {
            NextVersions next = new NextVersions(id, stored);
            ObjectNode updated = subject.patient().after(patient);
            if (updates && !updated.equals(patient)) {
                next.add(updated);
            }
            return write(next);
        });
    }

    /** Who has the first number, the gateway's own Patient before others; else who has another, and no other first. */
    private Optional<ObjectNode> choose(List<ObjectNode> found) {
        JsonNode system = first().get("system");
        List<ObjectNode> numbered = found.stream()
                .filter(patient -> patient.path("identifier")
                        .valueStream()
                        .anyMatch(number -> token(number).equals(token(first()))))
                .sorted(Comparator.comparing((ObjectNode patient) ->
                                !patient.path("id").asText().equals(ownId()))
                        .thenComparing(
                                patient -> !token(patient.at("/identifier/0")).equals(token(first())))
                        .thenComparing(patient -> patient.path("id").asText()))
                .toList();
        if (subject.role() == Subject.Role.AMENDS) {
            return numbered.stream().findFirst();
        }
        return Stream.concat(
                        numbered.stream(),
                        found.stream()
                                .filter(patient -> subject.numbers().stream()
                                                        .filter(number -> number.get("system")
                                                                .equals(system))
                                                        .count()
                                                > 1
                                        || !patient.path("identifier")
                                                .findValues("system")
                                                .contains(system))
                                .filter(patient ->
                                        !isAnother(patient, subject.patient().fresh())))
                .findFirst();
    }

    /** One slip is no reason to hold a result back; two are. */
    private static boolean isAnother(JsonNode one, JsonNode other) {
        return differ(one, other, "/birthDate")
                && (differ(one, other, "/name/0/family") || differ(one, other, "/name/0/given/0"));
    }

    private static boolean differ(JsonNode one, JsonNode other, String pointer) {
        String first = one.at(pointer).asText().toLowerCase(Locale.ROOT);
        String second = other.at(pointer).asText().toLowerCase(Locale.ROOT);
        return !first.startsWith(second) && !second.startsWith(first);
    }

    /** The patient's resources that the entries may be. A billing office does not read visits. */
    private Future<List<ObjectNode>> stored(String patient) {
        Map<List<String>, Set<String>> wanted = new LinkedHashMap<>();
        for (Entry entry : subject.entries()) {
            if (entry.numbers().isEmpty()) {
                wanted.computeIfAbsent(List.of(entry.type(), "_id"), search -> new LinkedHashSet<>())
                        .addAll(NextVersions.ids(patient, entry));
            } else if (subject.role() != Subject.Role.NEEDS) {
                entry.numbers()
                        .forEach(number -> wanted.computeIfAbsent(
                                        List.of(entry.type(), "identifier"), search -> new LinkedHashSet<>())
                                .add(FhirServer.token("", number.path("value").asText())
                                        .substring(1)));
            }
        }
        List<Future<List<ObjectNode>>> searches = new ArrayList<>();
        wanted.forEach((search, values) -> {
            List<String> all = List.copyOf(values);
            for (int from = 0; from < all.size(); from += IDS_AT_ONCE) {
                String some = String.join(",", all.subList(from, Math.min(all.size(), from + IDS_AT_ONCE)));
                searches.add(fhir.search(search.get(0), Map.of("patient", patient, search.get(1), some)));
            }
        });
        return Future.all(searches)
                .map(done -> searches.stream()
                        .flatMap(search -> search.result().stream())
                        .toList());
    }

    /** All or nothing, unless it is more than one transaction can hold. */
    private Future<Outcome> write(NextVersions next) {
        subject.entries().forEach(next::add);
        return fhir.write(next.bundle("transaction"))
                .compose(outcome -> outcome.reason().contains("transaction-divided")
                        ? fhir.write(next.bundle("batch"))
                        : Future.succeededFuture(outcome));
    }

    private ObjectNode first() {
        return subject.numbers().get(0);
    }

    private String ownId() {
        return NextVersions.id(organization, "Patient", token(first()));
    }

    private static String token(JsonNode number) {
        return FhirServer.token(
                number.path("system").asText(), number.path("value").asText());
    }
}
