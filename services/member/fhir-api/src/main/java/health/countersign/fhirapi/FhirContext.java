package health.countersign.fhirapi;

import health.countersign.fhirapi.write.ChangeOutcomeLookup;
import health.countersign.fhirapi.write.FhirWriter;
import health.countersign.member.api.SharedApiDependencies;

/** The components that all endpoints under {@code /fhir} share, including the FHIR operations of capabilities. */
public record FhirContext(SharedApiDependencies member, FhirCallerAndParameterParser requests, FhirWriter writer) {
    /** Creates the components. A service needs exactly one instance, because the writer tracks retried requests. */
    public static FhirContext of(SharedApiDependencies member, FhirSettings settings) {
        return new FhirContext(
                member,
                new FhirCallerAndParameterParser(
                        member.self().id(), settings, member.clock(), new AttachmentResponseWriter(member.files())),
                new FhirWriter(
                        member.self(),
                        member.store(),
                        member.pipeline(),
                        member.waiters(),
                        member.clock(),
                        new ChangeOutcomeLookup(member.reports())));
    }

    public FhirSettings settings() {
        return requests.settings();
    }
}
