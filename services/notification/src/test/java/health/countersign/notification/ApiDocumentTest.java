package health.countersign.notification;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.notification.NotificationSettings.StreamSettings;
import health.countersign.platform.http.ApiRoutes;
import health.countersign.platform.settings.Settings;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.junit5.VertxExtension;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class ApiDocumentTest {
    @Test
    void theDocumentHasEveryRouteAndNoOther(Vertx vertx) {
        Router router = Router.router(vertx);
        StreamSettings limits = Settings.of(StreamSettings.class, Map.of());
        new NotificationApi(
                        new StreamApi(vertx, null, null, null, limits),
                        new EventsApi(vertx, null, null, null, limits),
                        RoutingContext::next,
                        new TicketApi(null),
                        new ConsortiumApi(null, null, null, null),
                        new ReadsApi(null, null, null, null),
                        new TraceApi(null))
                .mount(router);

        assertThat(ApiRoutes.documented(NotificationApi.document())).isEqualTo(ApiRoutes.mounted(router));
    }
}
