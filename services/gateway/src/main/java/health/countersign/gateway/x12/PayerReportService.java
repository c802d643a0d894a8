package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Participant;
import health.countersign.gateway.delivery.CheckClient;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.platform.http.LoadCoalescer;
import java.util.List;
import java.util.stream.Stream;

/** Loads the payers' checks and responses for a provider, and renders them as an 835 or as JSON. */
public final class PayerReportService {
    private final Participant self;
    private final X12Settings settings;
    private final FhirServer fhir;
    private final CheckClient checks;
    private final LoadCoalescer<PayerDecisions> patients = new LoadCoalescer<>();

    public PayerReportService(Participant self, X12Settings settings, FhirServer fhir, CheckClient checks) {
        this.self = self;
        this.settings = settings;
        this.fhir = fhir;
        this.checks = checks;
    }

    /** Returns a loader for one report. */
    PayerReportLoader newLoader() {
        return new PayerReportLoader(self, settings, fhir, checks, patients, false);
    }

    /** Returns a loader that also reports the responses whose stored check has not arrived. */
    PayerReportLoader newIncompleteLoader() {
        return new PayerReportLoader(self, settings, fhir, checks, patients, true);
    }

    String write835(List<? extends FundsTransfer> transfers) {
        return Remittance835Writer.write(transfers, self.member().value(), settings);
    }

    /** Adds the report to {@code base}, and returns the resulting JSON. */
    String writeJson(ObjectNode base, PayerReport report) {
        return report.addTo(base, self.member().value(), settings).toString();
    }

    /** Returns the notices about values that are too long for the transfer's 835. */
    Stream<PayerNotice> findCutValues(FundsTransfer transfer) {
        return PayerNotice.ofCutValues(transfer, self.member().value(), settings).stream();
    }
}
