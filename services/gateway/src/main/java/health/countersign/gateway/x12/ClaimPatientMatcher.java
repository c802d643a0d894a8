package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhir.identity.IdentityDecision;
import health.countersign.fhir.identity.IdentityReason;
import health.countersign.fhir.identity.PatientIdentityComparator;
import health.countersign.fhir.identity.PlaceholderDetector;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.gateway.x12.syntax.X12Exception;
import health.countersign.platform.SequentialFutures;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Finds the FHIR Patient that an X12 claim is about. An identifier in X12 does not state which system issued it, so a
 * matching identifier is not proof enough. The patient's name, birth date and sex are therefore used to confirm the
 * match.
 */
final class ClaimPatientMatcher {

    private ClaimPatientMatcher() {}

    /**
     * A Patient that matches the claim.
     *
     * @param version the id of the change that wrote the Patient's current version
     */
    record MatchedPatient(String id, String version) {}

    private record Candidate(JsonNode patient, String identifier, IdentityDecision decision) {
        boolean matches() {
            return decision.confirmsAddresseeByDemographics();
        }

        boolean matchesByName() {
            return matches() && decision.has(IdentityReason.NAME_AGREES);
        }
    }

    /**
     * Returns the identifiers by which to search for a claim's patient: the medical record number, the insurance member
     * id and the claim number. The member id is included only if the patient is the policy's subscriber.
     */
    static List<String> identifiers(Parsed837Claim claim) {
        return Stream.of(
                        claim.claimLevel().first("REF", "EA").get(2),
                        claim.patientName().get(9),
                        claim.number())
                .filter(number -> !number.isEmpty())
                .distinct()
                .toList();
    }

    /**
     * Finds the Patient resources for the person that a claim is about. One person can have several, because each
     * organization can create its own Patient. A Patient whose full name matches the claim is preferred. Among equally
     * good matches, the one found by the earlier identifier in {@link #identifiers} wins.
     *
     * @return a future that fails with an {@link X12Exception} if no Patient matches, or if the matching Patients are
     *     different people
     */
    static Future<List<MatchedPatient>> find(Parsed837Claim claim, FhirServer fhir) {
        X12Patient claimed = claim.patient();
        List<Candidate> candidates = new ArrayList<>();
        List<String> identifiers = identifiers(claim).stream()
                .filter(value -> !PlaceholderDetector.isPlaceholderIdentifier("", value))
                .toList();
        return SequentialFutures.each(
                        identifiers,
                        identifier -> candidates.stream().anyMatch(Candidate::matchesByName)
                                ? Future.<List<ObjectNode>>succeededFuture(List.of())
                                : search(claim, identifier, fhir)
                                        .onSuccess(patients -> patients.forEach(patient -> candidates.add(
                                                new Candidate(patient, identifier, claimed.compareWith(patient))))))
                .compose(searched -> SequentialFutures.each(
                        CoverageMatcher.MEMBER_ID_PARAMETERS,
                        parameter -> addBeneficiaries(claim, parameter, candidates, fhir)))
                .map(searched -> select(claim, candidates));
    }

    /**
     * Searches for the patients with an identifier. The service does not know the number of a claim that is never
     * delivered, so an erasure would not find it in the audit log. Its query therefore also has the member id.
     */
    private static Future<List<ObjectNode>> search(Parsed837Claim claim, String identifier, FhirServer fhir) {
        String member = claim.memberId();
        String query = FhirSearchEncoder.escape(identifier);
        if (!identifier.equals(claim.number())
                || PlaceholderDetector.isPlaceholderIdentifier("", member)
                || member.isEmpty()) {
            return fhir.search("Patient", Map.of("identifier", query));
        }
        return fhir.search("Patient", Map.of("identifier", query + "," + FhirSearchEncoder.escape(member)))
                .map(patients -> patients.stream()
                        .filter(patient -> patient.path("identifier")
                                .valueStream()
                                .anyMatch(each -> each.path("value").asText().equals(identifier)))
                        .toList());
    }

    /**
     * Adds the patients whose Coverage has the claim's member id, unless the patient is already found. A family shares
     * that id, so the name must agree too. If the record number belongs to someone else, the claim contradicts itself
     * and stays unmatched.
     */
    private static Future<Void> addBeneficiaries(
            Parsed837Claim claim, String parameter, List<Candidate> candidates, FhirServer fhir) {
        String member = claim.memberId();
        String recordNumber = claim.claimLevel().first("REF", "EA").get(2);
        if (member.isEmpty()
                || PlaceholderDetector.isPlaceholderIdentifier("", member)
                || candidates.stream()
                        .anyMatch(found ->
                                found.matchesByName() || found.identifier().equals(recordNumber))) {
            return Future.succeededFuture();
        }
        return CoverageMatcher.search(fhir, parameter, member, "active,cancelled")
                .map(found -> {
                    found.stream()
                            .filter(resource ->
                                    resource.path("resourceType").asText().equals("Patient"))
                            .map(patient -> new Candidate(
                                    patient, member, claim.patient().compareWith(patient)))
                            .filter(Candidate::matchesByName)
                            .forEach(candidates::add);
                    return null;
                });
    }

    private static List<MatchedPatient> select(Parsed837Claim claim, List<Candidate> candidates) {
        Candidate best = candidates.stream()
                .filter(Candidate::matchesByName)
                .findFirst()
                .or(() -> candidates.stream().filter(Candidate::matches).findFirst())
                .orElseThrow(() -> notFound(claim, candidates));
        List<Candidate> holders = candidates.stream()
                .filter(candidate -> candidate.identifier().equals(best.identifier()))
                .toList();
        List<JsonNode> patients = holders.stream()
                .filter(best.matchesByName() ? Candidate::matchesByName : Candidate::matches)
                .map(Candidate::patient)
                .toList();
        if (patients.stream()
                .anyMatch(patient -> PatientIdentityComparator.compare(best.patient(), patient)
                        .contradicts())) {
            throw new X12Exception(
                    "patient-unknown",
                    ("Several different patients have the identifier %s and match the claim."
                                            + " Send the patient's full name,")
                                    .formatted(best.identifier())
                            + " birth date and medical record number (REF*EA).");
        }
        return patients.stream()
                .map(patient -> new MatchedPatient(
                        patient.path("id").asText(),
                        patient.at("/meta/versionId").asText()))
                .toList();
    }

    private static X12Exception notFound(Parsed837Claim claim, List<Candidate> candidates) {
        String detail = candidates.stream()
                .findFirst()
                .map(other -> ("The patient with the identifier %s does not match the claim's name (NM1) and"
                                        + " demographics (DMG). %s")
                                .formatted(other.identifier(), other.decision().describeDiscrepancies())
                                .strip()
                        + " Correct the claim, or ask the hospital to correct its record.")
                .orElseGet(() -> ("No patient has the identifier %s. Wait until the hospital has registered"
                                + " the patient, or correct the claim.")
                        .formatted(String.join(" or ", identifiers(claim))));
        return new X12Exception("patient-unknown", detail);
    }
}
