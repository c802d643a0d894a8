package health.countersign.lab;

import health.countersign.gateway.cda.DocumentAssignmentApi;
import health.countersign.gateway.cda.DocumentsApi;
import health.countersign.gateway.http.MessagesApi;
import health.countersign.gateway.http.SecurityApi;
import health.countersign.gateway.subscription.SubscriptionRoutes;
import health.countersign.gateway.x12.ClaimAndRemittanceApi;
import health.countersign.gateway.x12.eligibility.EligibilityApi;
import health.countersign.gateway.x12.payer.PayerApi;
import health.countersign.platform.ReleasedApiBaseline;
import health.countersign.platform.http.ApiRouteLister;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import io.vertx.junit5.VertxExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class ReleasedGatewayRoutesTest {
    @Test
    void gatewayServesEveryReleasedRoute(Vertx vertx) throws Exception {
        Router router = Router.router(vertx);
        // The APIs' dependencies can be null, because mounting an API only registers its handlers.
        new MessagesApi(null, null, null, null, null, null).mount(router);
        new ClaimAndRemittanceApi(null, null, null, null, null).mount(router);
        new PayerApi(null, null, null, null, null).mount(router);
        new EligibilityApi(null, null, null).mount(router);
        new DocumentsApi(null, null).mount(router);
        new DocumentAssignmentApi(null, null, null).mount(router);
        new SubscriptionRoutes(null, false, null, null, null).mount(router);
        new SecurityApi(null, null, null).mount(router);

        ReleasedApiBaseline.check("routes-gateway.txt", ApiRouteLister.mounted(router));
    }
}
