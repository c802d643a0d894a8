package health.countersign.notification;

import static health.countersign.platform.http.JsonTemplates.objects;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.OrganizationId;
import health.countersign.notification.webhook.SubscriptionsApi;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Set;

/** Client for one organization's subscription requests. It checks each response against the OpenAPI document. */
record WebhookApiClient(NotificationFixture fixture, OrganizationId organization) {
    static final String ALL = "/v1/subscriptions";

    /** A host name that the fixture resolves to 127.0.0.1. */
    static final String HOST = "hooks.test";

    static JsonObject subscriptionTo(WebhookReceiver receiver) {
        return new JsonObject().put("url", receiver.url(HOST)).put("secret", WebhookReceiver.SECRET);
    }

    /** Creates a subscription and returns its path. */
    String create(JsonObject subscription) throws Exception {
        return ALL + "/" + send("POST", ALL, subscription, 201).getString("id");
    }

    JsonObject get(String path) throws Exception {
        return send("GET", path, null, 200);
    }

    List<JsonObject> deliveries(String path, String state) throws Exception {
        return objects(get(path + "/deliveries?state=" + state), "/deliveries");
    }

    void deleteAll() throws Exception {
        for (JsonObject subscription : objects(get(ALL), "/subscriptions")) {
            send("DELETE", ALL + "/" + subscription.getString("id"), null, 204);
        }
    }

    /** Sends a request and asserts its status. It retries while the status is 503 or higher. */
    JsonObject send(String method, String path, JsonObject body, int status, String... headers) throws Exception {
        String token = fixture.token(organization, Set.of("cards:read", SubscriptionsApi.SCOPE));
        HttpRequest.Builder request = ContractCheckingHttpClient.request(fixture, path, token)
                .header("content-type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body == null ? "" : body.encode()));
        if (headers.length > 0) {
            request.headers(headers);
        }
        HttpResponse<String> response = until(
                () -> ContractCheckingHttpClient.client().send(request.build(), HttpResponse.BodyHandlers.ofString()),
                received -> received.statusCode() < 503);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        return status == 204
                ? new JsonObject()
                : new JsonObject(OpenApiAssertions.checkResponse(response).body());
    }
}
