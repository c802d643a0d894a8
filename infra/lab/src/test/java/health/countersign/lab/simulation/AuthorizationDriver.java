package health.countersign.lab.simulation;

import java.time.Instant;
import java.time.LocalDate;
import java.util.function.UnaryOperator;

/** Plays the story of a prior authorization between a hospital and the payer. */
record AuthorizationDriver(ConsortiumDriver driver, Relationship relationship, Authorization authorization) {

    static final int EXTENSION_DAYS = 5;

    void play() {
        String request = submit(authorization.number(), "");
        if (authorization.story() == Authorization.Story.CANCELED) {
            submit(authorization.number() + "-C", PasMessages.CANCELLATION.formatted(request));
        }
        if (authorization.isExtended()) {
            decide(request, code -> "A4", """
                    , "extension": [{"url": "https://countersign.health/deadline-extension", "extension": [
                     {"url": "days", "valuePositiveInt": %d}, {"url": "reason", "valueString": "Notes are missing."}]}]
                    """.formatted(EXTENSION_DAYS));
        }
        if (authorization.isDecided()) {
            LocalDate day = authorization.approvedDay();
            decide(
                    request,
                    authorization::action,
                    authorization.isIssued() ? PasMessages.issuing(authorization.number(), day, day) : "");
        }
    }

    /** Submits a request, and returns the reference to its stored Claim. */
    private String submit(String identifier, String more) {
        String hospital = relationship.provider().hospital;
        String patient = driver.connection()
                .read(hospital, "/fhir/Patient/" + authorization.card().patient());
        driver.connection().submit(hospital, messages().request(identifier, authorization.isUrgent(), patient, more));
        return "Claim/"
                + Polling.until(
                        () -> driver.read(relationship.payer().insurer, "/fhir/Claim?identifier=" + identifier)
                                .at("/entry/0/resource/id")
                                .asText(),
                        id -> !id.isEmpty());
    }

    private void decide(String request, UnaryOperator<String> action, String more) {
        String fields = messages().decision(request, Instant.now(), action) + more;
        driver.store(relationship.payer().insurer, new Resource("ClaimResponse", fields));
    }

    private PasMessages messages() {
        return new PasMessages(
                authorization.card().patient(),
                authorization.codes(),
                relationship.provider().npi,
                relationship.payer().insurer);
    }
}
