package health.countersign.lab.signin;

import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.domain.OrganizationId;
import health.countersign.platform.client.BoundedHttpClient;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads patients and practitioners through an organization's FHIR API, which records these reads in its audit log. */
final class PersonLookup {
    /** The maximum number of patients, and of practitioners, that are offered at once. */
    static final int MAX_RESULTS = 20;

    private static final int MAX_BYTES = 8 * 1024 * 1024;
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Set<String> SCOPES = Set.of("user/Patient.rs", "user/Practitioner.rs");

    private final Vertx vertx;
    private final BoundedHttpClient client;
    private final SignInAddresses addresses;
    private final LocalKeyTokenIssuer tokens;

    PersonLookup(Vertx vertx, SignInAddresses addresses, LocalKeyTokenIssuer tokens) {
        this.vertx = vertx;
        this.client = new BoundedHttpClient(vertx, TIMEOUT, MAX_BYTES);
        this.addresses = addresses;
        this.tokens = tokens;
    }

    /** Finds the patients whose names match every word of the text. A blank text matches all patients. */
    Future<List<Person>> patients(OrganizationId organization, String text) {
        String names = Pattern.compile("[\\s,]+")
                .splitAsStream(text)
                .filter(word -> !word.isEmpty())
                .map(word -> "&name=" + URLEncoder.encode(word, StandardCharsets.UTF_8))
                .collect(Collectors.joining());
        return search(organization, "Patient", names);
    }

    Future<List<Person>> practitioners(OrganizationId organization) {
        return search(organization, "Practitioner", "");
    }

    /** Reads a Patient with that patient's own token, so that the audit log shows no read by staff. */
    Future<Person> self(OrganizationId organization, String patient) {
        return get(organization, "Patient/" + patient, () -> tokens.patientToken(organization, patient))
                .map(Person::of);
    }

    private Future<List<Person>> search(OrganizationId organization, String type, String criteria) {
        Supplier<String> token = () ->
                tokens.tokenAt(organization, organization, Person.localUser().subject(), SCOPES);
        return get(organization, type + "?_count=" + MAX_RESULTS + criteria, token)
                .map(bundle -> bundle.getJsonArray("entry", JsonArray.of()).stream()
                        .map(entry -> ((JsonObject) entry).getJsonObject("resource"))
                        .filter(resource -> type.equals(resource.getString("resourceType")))
                        .map(Person::of)
                        .toList());
    }

    private Future<JsonObject> get(OrganizationId organization, String path, Supplier<String> token) {
        String address = addresses.fhirBase(organization) + "/" + path;
        return vertx.executeBlocking(token::get)
                .compose(issued -> client.get(address, Map.of("authorization", "Bearer " + issued)))
                .compose(reply -> reply.status() == 200
                        ? Future.succeededFuture(reply.body().toJsonObject())
                        : Future.failedFuture("the service responded with HTTP status " + reply.status()));
    }

    Future<Void> close() {
        return client.close();
    }
}
