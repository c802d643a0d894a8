package health.countersign.claims.pas;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhir.value.FhirJson;
import java.net.URL;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The addresses and identifiers of a request Bundle that its responses must repeat. They are an extension of the
 * stored Claim, so that a response can be built without access to the evidence.
 */
record RequestSource(
        SourceResource bundle,
        SourceResource claim,
        SourceResource patient,
        SourceResource insurer,
        SourceResource provider) {
    private static final String URL = "https://countersign.health/fhir/StructureDefinition/pas-source";

    static RequestSource of(PasBundle bundle) {
        return new RequestSource(
                SourceResource.of(new PasBundle.Entry("", bundle.tree()), List.of(bundle.tree())),
                SourceResource.of(bundle.claimEntry(), List.of()),
                SourceResource.of(bundle, bundle.claim().path("patient")),
                SourceResource.of(bundle, bundle.insurerReference()),
                SourceResource.of(bundle, bundle.claim().path("provider")));
    }

    /** Reads the extension of a stored request. All values are empty if the request has none. */
    static RequestSource ofStored(JsonNode request) {
        JsonNode extension = FhirJson.extension(request, URL);
        Function<String, SourceResource> part =
                name -> SourceResource.fromExtension(FhirJson.extension(extension, name));
        return new RequestSource(
                part.apply("bundle"),
                part.apply("claim"),
                part.apply("patient"),
                part.apply("insurer"),
                part.apply("provider"));
    }

    /** Returns a copy with the Bundle identifier and the patient of an inquiry, which its response must repeat. */
    RequestSource forInquiry(RequestSource inquiry) {
        return new RequestSource(inquiry.bundle, claim, inquiry.patient, insurer, provider);
    }

    void addTo(ObjectNode request) {
        ObjectNode extension = Extensions.add(request, URL);
        Stream.of(
                        bundle.toExtension("bundle"),
                        claim.toExtension("claim"),
                        patient.minimize().toExtension("patient"),
                        insurer.toExtension("insurer"),
                        provider.toExtension("provider"))
                .filter(part -> part.has("extension"))
                .forEach(extension.withArrayProperty("extension")::add);
    }
}
