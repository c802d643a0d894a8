package health.countersign.server;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.claims.ClaimsCapability;
import health.countersign.clinical.chart.ChartApi;
import health.countersign.clinical.chart.HistoryApi;
import health.countersign.clinical.term.TermsApi;
import health.countersign.clinical.warning.WarningsApi;
import health.countersign.fhirapi.FhirContext;
import health.countersign.member.api.SharedApiDependencies;
import health.countersign.member.api.SubmissionComponents;
import health.countersign.member.identity.LocalMember;
import health.countersign.platform.http.ApiRouteLister;
import health.countersign.restapi.MemberApiRouter;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import io.vertx.junit5.VertxExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class ApiDocumentTest {
    @Test
    void theDocumentHasEveryRouteAndNoOther(Vertx vertx) {
        Router router = Router.router(vertx);
        MemberApiRouter api = api(null);
        api.mountOpen(router);
        api.mount(router);
        new ClaimsCapability(new FhirContext(api.context(), null, null)).mount(router);
        new WarningsApi(null, null, null, null).mount(router);
        new ChartApi(api.context()).mount(router);
        new HistoryApi(api.context()).mount(router);
        new TermsApi(null, null, null).mount(router);

        // The CapabilityStatement describes the FHIR routes.
        assertThat(ApiRouteLister.mounted(router))
                .filteredOn(route -> !route.contains(" /fhir/"))
                .containsExactlyInAnyOrderElementsOf(ApiRouteLister.documented(MemberApiRouter.document()));
    }

    /** Returns an API with just enough dependencies to mount its routes. */
    static MemberApiRouter api(LocalMember self) {
        SubmissionComponents pipeline = new SubmissionComponents(null, null);
        SharedApiDependencies context = new SharedApiDependencies(self, null, pipeline, null, null, null, null, null);
        return new MemberApiRouter(
                context, new MemberApiRouter.RemoteClients(null, null, null, null), null, null, null, null, null);
    }
}
