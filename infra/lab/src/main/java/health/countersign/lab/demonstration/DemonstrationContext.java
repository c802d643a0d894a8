package health.countersign.lab.demonstration;

import health.countersign.app.console.SuggestedCommandLine;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.app.consortium.LocalTokenScopes;
import health.countersign.client.CountersignClient;
import health.countersign.client.Response;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.client.AcceptedChange;
import health.countersign.lab.client.AccessTokenCache;
import health.countersign.lab.client.MemberClients;
import health.countersign.lab.local.LocalConsortium;
import health.countersign.lab.samples.DemonstrationPatient;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** The consortium, the patient and the clients that all demonstrations use. The methods block. */
record DemonstrationContext(
        Vertx vertx,
        LocalConsortium local,
        DemonstrationPatient patient,
        AccessTokenCache tokens,
        MemberClients members) {
    /** The author of the patient's allergy, as in {@code samples/demonstrations.yaml}. */
    static final OrganizationId HOSPITAL = new OrganizationId("hospital-a");

    static final OrganizationId OTHER_HOSPITAL = new OrganizationId("hospital-b");
    static final OrganizationId BILLING_OFFICE = new OrganizationId("billing-office");
    static final OrganizationId INSURER = new OrganizationId("insurer");

    /** The timeout of each wait. It is shorter than the idle timeout of the browser's connection. */
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    static DemonstrationContext of(Vertx vertx, LocalConsortium local, DemonstrationPatient patient) {
        LocalKeyTokenIssuer issuer = LocalKeyTokenIssuer.of(local.files());
        AccessTokenCache tokens = new AccessTokenCache(
                (caller, service) -> issuer.tokenAt(service, caller, "demonstration", LocalTokenScopes.ALL));
        MemberClients members = new MemberClients(vertx, local.addresses().services(), tokens);
        return new DemonstrationContext(vertx, local, patient, tokens, members);
    }

    /** Calls an organization's service as that organization. */
    <T> T call(OrganizationId organization, Function<CountersignClient, Future<T>> request) throws TimeoutException {
        try (CountersignClient client = CountersignClient.of(
                vertx, service(organization), () -> Future.succeededFuture(tokens.of(organization)))) {
            return await(request.apply(client));
        }
    }

    /** Waits for a response, and throws the client's {@code ProblemException} if it is an error. */
    Response requireSuccess(Future<Response> sent) throws TimeoutException {
        return await(AcceptedChange.requireSuccess(sent));
    }

    <T> T await(Future<T> future) throws TimeoutException {
        return future.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    URI service(OrganizationId organization) {
        return Optional.ofNullable(local.addresses().services().get(organization))
                .orElseThrow(() -> new IllegalStateException("the consortium has no organization " + organization));
    }

    List<Organization> organizations() {
        return local.running().consortium().document().organizations();
    }

    String nameOf(OrganizationId organization) {
        return organizations().stream()
                .filter(each -> each.id().equals(organization))
                .map(Organization::name)
                .findFirst()
                .orElse(organization.value());
    }

    JsonObject patientReference() {
        return JsonObject.of("reference", "Patient/" + patient.id());
    }

    /** Returns the link to a tab of the patient's chart at an organization. */
    URI chart(OrganizationId organization, String tab) {
        return local.page(organization, "card=" + patient.card() + "&tab=" + tab);
    }

    /** Returns the command that prints the history of the patient's card at an organization. */
    SuggestedCommandLine historyCommand(OrganizationId organization) {
        return SuggestedCommandLine.of(
                "history",
                patient.card(),
                "--as",
                organization,
                "--dir",
                local.files().directory());
    }
}
