package health.countersign.claims;

import health.countersign.claims.account.CardAccountsApi;
import health.countersign.claims.account.ClaimBalanceRenderer;
import health.countersign.claims.authorization.api.AuthorizationReportApi;
import health.countersign.claims.check.CheckApi;
import health.countersign.claims.check.CheckDependencies;
import health.countersign.claims.check.CheckTaskRunner;
import health.countersign.claims.citation.BilledVisitLookupApi;
import health.countersign.claims.citation.CitationApi;
import health.countersign.claims.citation.CitedCareApi;
import health.countersign.claims.citation.ClaimCheckApi;
import health.countersign.claims.confidential.ClaimRestrictionProposer;
import health.countersign.claims.eligibility.EligibilityApi;
import health.countersign.claims.pas.PasApi;
import health.countersign.claims.receivable.BillingReportApi;
import health.countersign.claims.receivable.ReceivableIndexRefresher;
import health.countersign.fhirapi.FhirContext;
import health.countersign.member.api.Capability;
import health.countersign.member.api.SharedApiDependencies;
import health.countersign.member.api.SubmissionComponents;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.citation.CitedContentCache;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.report.EntryFieldSource;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.PeriodicTaskScheduler;
import health.countersign.platform.http.ConcurrencyLimiter;
import io.vertx.ext.web.Router;
import java.util.function.BooleanSupplier;

/**
 * The routes and background tasks of billing: accounts, receivables, payers' checks, citations, eligibility and prior
 * authorization. Every member runs them, because hospitals bill too.
 */
public final class ClaimsCapability implements Capability {
    /** The number of store threads that citations and visit searches may occupy. Clinical work gets the others. */
    private static final int MAX_BILLING_QUERIES = 2;

    private final FhirContext fhir;
    private final SharedApiDependencies member;
    private final ConcurrencyLimiter limiter = new ConcurrencyLimiter(MAX_BILLING_QUERIES);

    public ClaimsCapability(FhirContext fhir) {
        this.fhir = fhir;
        this.member = fhir.member();
    }

    /** Returns the source of the states and balances that a card shows for its claims. */
    public EntryFieldSource entryFields() {
        return new ClaimBalanceRenderer(member.self());
    }

    @Override
    public void mount(Router router) {
        LocalMember self = member.self();
        StoreExecutor store = member.store();
        AccessAuditor auditor = member.auditor();
        new CheckApi(checkDependencies(), member.waiters(), auditor).mount(router);
        new CitationApi(self, store, member.waiters(), member.clock(), auditor, new CitedContentCache(), limiter)
                .mount(router);
        new ClaimCheckApi(self, store, auditor, limiter).mount(router);
        mountBilling(router, fhir);
    }

    @Override
    public void mountForSite(Router router, SharedApiDependencies site) {
        mountBilling(router, FhirContext.of(site, fhir.settings()));
    }

    private void mountBilling(Router router, FhirContext served) {
        LocalMember self = member.self();
        StoreExecutor store = served.member().store();
        AccessAuditor auditor = member.auditor();
        new CardAccountsApi(self, store, auditor).mount(router);
        new BillingReportApi(self, store, auditor).mount(router);
        new AuthorizationReportApi(self, store, auditor).mount(router);
        new CitedCareApi(self, store, auditor).mount(router);
        new BilledVisitLookupApi(self, store, served.member().pipeline().citations(), auditor, limiter).mount(router);
        new EligibilityApi(self, store, served.requests(), auditor).mount(router);
        new PasApi(served.member(), served.requests(), served.writer()).mount(router);
    }

    @Override
    public void scheduleTasks(PeriodicTaskScheduler scheduler, BooleanSupplier caughtUp) {
        new ReceivableIndexRefresher(member.self(), member.store(), member.clock()).start(scheduler, caughtUp);
        new CheckTaskRunner(checkDependencies()).start(scheduler, caughtUp);
    }

    @Override
    public void scheduleWriters(PeriodicTaskScheduler scheduler, BooleanSupplier caughtUp) {
        SubmissionComponents pipeline = member.pipeline();
        new ClaimRestrictionProposer(
                        member.self(), member.store(), pipeline.submitter(), pipeline.citations(), member.clock())
                .start(scheduler, caughtUp);
    }

    private CheckDependencies checkDependencies() {
        return new CheckDependencies(
                member.self(), member.store(), member.pipeline().submitter(), member.files(), member.clock());
    }
}
