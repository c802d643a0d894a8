package health.countersign.clinical;

import health.countersign.clinical.cds.CdsHooksApi;
import health.countersign.clinical.chart.ChartApi;
import health.countersign.clinical.chart.HistoryApi;
import health.countersign.clinical.summary.SummaryOperation;
import health.countersign.clinical.term.TermsApi;
import health.countersign.clinical.warning.WarningService;
import health.countersign.clinical.warning.WarningsApi;
import health.countersign.clinical.warning.WriteWarningChecker;
import health.countersign.fhirapi.FhirContext;
import health.countersign.fhirapi.search.SearchOperation;
import health.countersign.fhirapi.write.WriteWarningSource;
import health.countersign.member.api.Capability;
import health.countersign.member.api.SharedApiDependencies;
import health.countersign.platform.auth.CdsClientAuthenticator;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;

/** The reconciled chart, clinical warnings, the search for terms, CDS Hooks, and the patient summary. */
public final class ClinicalCapability implements Capability {
    private final FhirContext fhir;
    private final WarningService warnings;
    private final CdsClientAuthenticator cdsClients;
    private final Handler<RoutingContext> readiness;

    /**
     * Creates the capability.
     *
     * @param readiness holds back CDS Hooks calls while the read model is loading
     */
    public ClinicalCapability(FhirContext fhir, CdsClientAuthenticator cdsClients, Handler<RoutingContext> readiness) {
        this.fhir = fhir;
        this.warnings = new WarningService(fhir.member().self());
        this.cdsClients = cdsClients;
        this.readiness = readiness;
    }

    /** Returns the check of orders and measurements that follows each FHIR write. */
    public WriteWarningSource writeWarnings() {
        return new WriteWarningChecker(fhir.member().store(), fhir.member().auditor(), warnings);
    }

    /** Returns the operations that the FHIR API serves for this capability. */
    public List<SearchOperation> searchOperations() {
        return List.of(new SummaryOperation());
    }

    @Override
    public void mount(Router router) {
        SharedApiDependencies member = fhir.member();
        mountCharts(router, member);
        new TermsApi(member.self(), member.store(), member.clock()).mount(router);
        new CdsHooksApi(member, warnings, cdsClients).mount(router, readiness);
    }

    @Override
    public void mountForSite(Router router, SharedApiDependencies site) {
        mountCharts(router, site);
    }

    private void mountCharts(Router router, SharedApiDependencies member) {
        new WarningsApi(member.self(), member.store(), member.auditor(), warnings).mount(router);
        new ChartApi(member).mount(router);
        new HistoryApi(member).mount(router);
    }

    /** Loads RxNorm, if the settings name its directory. */
    @Override
    public Future<Void> start(Vertx vertx) {
        return warnings.start(vertx, fhir.settings().rxnormDirectory());
    }
}
