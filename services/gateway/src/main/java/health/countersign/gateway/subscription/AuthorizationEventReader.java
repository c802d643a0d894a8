package health.countersign.gateway.subscription;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.authorization.AuthorizationResources;
import health.countersign.domain.OrganizationId;
import health.countersign.fhir.value.FhirReference;
import health.countersign.gateway.commit.VersionReader;
import health.countersign.gateway.delivery.FhirServer;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Recognizes the prior authorization requests to this organization, and the decisions on its own requests. */
record AuthorizationEventReader(FhirServer fhir, OrganizationId self) {
    private static final String TRANSMISSION =
            "http://hl7.org/fhir/us/davinci-pas/StructureDefinition/extension-TransmissionIdentifiers";

    /**
     * Returns the tokens for the filter {@code org-identifier}, or empty if a Claim or ClaimResponse is not an event
     * for this organization.
     */
    Future<Optional<Set<String>>> findSenders(JsonNode resource) {
        if (resource.path("resourceType").asText().equals("Claim")) {
            return Future.succeededFuture(Optional.of(resource)
                    .filter(AuthorizationResources::isRequest)
                    .filter(request -> AuthorizationResources.payer(request).equals(self.value()))
                    .map(AuthorizationEventReader::senders));
        }
        Optional<String> claim = AuthorizationResources.decidedClaimId(resource).filter(FhirReference::isId);
        if (claim.isEmpty()) {
            return Future.succeededFuture(Optional.empty());
        }
        return fhir.read("Claim/" + claim.get())
                .compose(found -> found.filter(AuthorizationResources::isRequest)
                        .map(this::sendersIfOwn)
                        .orElseGet(() -> Future.succeededFuture(Optional.empty())));
    }

    static boolean isRequestOrDecision(JsonNode resource) {
        return AuthorizationResources.isRequest(resource)
                || AuthorizationResources.decidedClaimId(resource).isPresent();
    }

    /** The Provenance decides whose request it is, because any provider can state any NPI. */
    private Future<Optional<Set<String>>> sendersIfOwn(JsonNode request) {
        return fhir.read("Provenance/" + VersionReader.versionId(request))
                .map(provenance -> provenance.filter(this::isAuthor).map(own -> senders(request)));
    }

    private boolean isAuthor(JsonNode provenance) {
        return provenance
                .path("agent")
                .valueStream()
                .anyMatch(agent -> agent.at("/type/coding/0/code").asText().equals("author")
                        && agent.at("/who/identifier/value").asText().equals(self.value()));
    }

    private static Set<String> senders(JsonNode request) {
        JsonNode provider = request.at("/provider/identifier");
        return SubscriptionFilter.tokens(Stream.concat(
                Stream.of(provider.path("system").asText() + "|"
                        + provider.path("value").asText()),
                extensions(request, TRANSMISSION)
                        .flatMap(identifiers -> extensions(identifiers, "applicationSenderCode"))
                        .map(sender -> "|" + sender.path("valueString").asText())));
    }

    private static Stream<JsonNode> extensions(JsonNode element, String url) {
        return element.path("extension")
                .valueStream()
                .filter(extension -> extension.path("url").asText().equals(url));
    }
}
