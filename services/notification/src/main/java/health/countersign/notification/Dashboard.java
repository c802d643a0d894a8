package health.countersign.notification;

import health.countersign.platform.auth.BrowserSignInConfiguration;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.WebPage;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Serves the dashboard's static files from this jar. The files need no authentication; the data that they load requires
 * a token.
 */
final class Dashboard {
    private Dashboard() {}

    /**
     * Reads the dashboard's static files once and adds a route for each.
     *
     * @param signIn the sign-in configuration; if empty, users must supply a token
     * @param services the organizations' own services; the page queries them for data that the notification service
     *     lacks
     */
    static void mount(Router router, Optional<BrowserSignInConfiguration> signIn, Map<String, URI> services) {
        WebPage page = WebPage.read("/dashboard/");
        for (URI service : services.values()) {
            page = page.allowOrigin(BrowserSignInConfiguration.origin(service));
        }
        WebPage shown = signIn.map(BrowserSignInConfiguration::tokenOrigin)
                .map(page::allowOrigin)
                .orElse(page);
        JsonObject settings = new JsonObject()
                .put("signIn", signIn.map(BrowserSignInConfiguration::toJson).orElseGet(JsonObject::new))
                .put("services", new JsonObject());
        services.forEach(
                (organization, address) -> settings.getJsonObject("services").put(organization, address.toString()));
        router.get("/settings.json").handler(ApiResponse.json(200, settings.toBuffer())::send);
        Stream.concat(Stream.of(""), shown.files().keySet().stream())
                .forEach(name -> router.get("/" + name).handler(context -> shown.send(context, name)));
    }
}
