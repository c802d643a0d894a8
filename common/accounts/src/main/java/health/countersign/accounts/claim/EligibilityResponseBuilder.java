package health.countersign.accounts.claim;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhir.value.Identifier;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Answers a CoverageEligibilityRequest from Coverage resources. It reports whether they are in force, not benefits. */
public record EligibilityResponseBuilder(JsonNode request, Instant now) {
    /** Builds the response from the result of a search for the patient's Coverage, including the search's warnings. */
    public ObjectNode build(List<JsonNode> found) {
        ObjectNode response = JsonNodeFactory.instance
                .objectNode()
                .put("resourceType", "CoverageEligibilityResponse")
                .put("status", "active")
                .put("created", now.toString());
        Stream.of("purpose", "patient", "servicedDate", "servicedPeriod", "insurer")
                .filter(request::has)
                .forEach(field -> response.set(field, request.get(field)));
        ObjectNode reference = response.putObject("request").put("display", "The submitted request");
        request.path("identifier")
                .valueStream()
                .findFirst()
                .ifPresent(identifier -> reference.set("identifier", identifier));
        List<String> gaps = new ArrayList<>();
        found.forEach(resource -> gaps.addAll(resource.path("issue").findValuesAsText("diagnostics")));
        found.stream().filter(this::isRequested).forEach(coverage -> addCoverage(response, coverage, gaps));
        if (request.path("purpose")
                .valueStream()
                .anyMatch(purpose -> purpose.asText().matches("benefits|auth-requirements"))) {
            gaps.add("Ask the insurer for benefits and authorization requirements.");
        }
        response.put("outcome", gaps.isEmpty() ? "complete" : "partial");
        if (!response.has("insurance")) {
            response.put("outcome", "error")
                    .putArray("error")
                    .addObject()
                    .putObject("code")
                    .put("text", "The record has no Coverage for this patient and insurer.");
        }
        return gaps.isEmpty() ? response : response.put("disposition", String.join(" ", gaps));
    }

    private boolean isRequested(JsonNode coverage) {
        if (!coverage.path("resourceType").asText().equals("Coverage")
                || coverage.path("status").asText().equals("entered-in-error")) {
            return false;
        }
        List<String> named = request.path("insurance").findValuesAsText("reference");
        if (request.path("purpose")
                .valueStream()
                .anyMatch(purpose -> purpose.asText().equals("discovery"))) {
            return true;
        }
        return named.isEmpty()
                ? coverage.path("payor").valueStream().anyMatch(this::isInsurer)
                : named.contains("Coverage/" + coverage.path("id").asText());
    }

    private boolean isInsurer(JsonNode payor) {
        JsonNode insurer = request.path("insurer");
        return Identifier.anyMatch(payor, insurer, Identifier::matches)
                || Stream.of("reference", "display")
                        .anyMatch(field -> payor.has(field)
                                && payor.path(field)
                                        .asText()
                                        .equalsIgnoreCase(insurer.path(field).asText()));
    }

    private void addCoverage(ObjectNode response, JsonNode coverage, List<String> gaps) {
        String day = request.path("servicedDate")
                .asText(LocalDate.ofInstant(now, ZoneOffset.UTC).toString());
        JsonNode period = request.path("servicedPeriod");
        String from = period.path("start").asText(period.path("end").asText(day));
        CoverageEligibility eligibility =
                CoverageEligibility.of(coverage, from, period.path("end").asText(from));
        String name = "Coverage/" + coverage.path("id").asText();
        ObjectNode insurance = response.withArrayProperty("insurance").addObject();
        insurance.putObject("coverage").put("reference", name);
        if (eligibility == CoverageEligibility.UNCONFIRMED) {
            gaps.add("The insurer has not confirmed " + name + ".");
        } else {
            insurance.put("inforce", eligibility == CoverageEligibility.IN_FORCE);
        }
        if (coverage.has("period")) {
            insurance.set("benefitPeriod", coverage.get("period"));
        }
    }
}
