package health.countersign.member.fhir;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.ChangeId;
import health.countersign.member.fhir.plan.ResponseEntries;
import health.countersign.member.fhir.response.BundleWriter;
import health.countersign.member.fhir.response.FhirAnswer;
import health.countersign.member.fhir.write.ChangeOutcome;
import health.countersign.member.fhir.write.FhirWriter;
import health.countersign.member.http.ReadRecorder;
import health.countersign.member.http.Requests;
import health.countersign.member.identity.StoreExecutor;
import health.countersign.member.store.proposal.Proposals;
import health.countersign.member.store.proposal.StoredProposal;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.Permission;
import health.countersign.platform.http.Answer;
import health.countersign.platform.http.Purpose;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Map;
import java.util.Optional;

/** Tells those who did not wait for the outcome of their change ({@code Prefer: respond-async}) what became of it. */
record AsyncApi(StoreExecutor work, FhirRequests requests, FhirWriter writer, ReadRecorder recorder) {
    static final String PATH = "_async/";

    void mount(Router router) {
        router.get("/fhir/" + PATH + ":change").handler(this::status);
    }

    private void status(RoutingContext context) {
        Caller caller = requests.caller(context);
        ChangeId change = Requests.change(context);
        Optional<String> purpose = Purpose.of(context.request());
        writer.follow(change, 0)
                .compose(fate -> recorded(caller, change, purpose).map(fate))
                .compose(fate -> answer(context, caller, fate))
                .compose(answer -> requests.send(context, answer))
                .onFailure(context::fail);
    }

    private Future<Void> recorded(Caller caller, ChangeId change, Optional<String> purpose) {
        return work.read(session -> new Proposals(session).summary(change))
                .compose(summary -> recorder.record(
                        caller,
                        summary.stream().map(StoredProposal.Summary::card).toList(),
                        FhirReadApi.FHIR + PATH + change.hex(),
                        purpose));
    }

    private Future<Answer> answer(RoutingContext context, Caller caller, ChangeOutcome fate) {
        String baseUrl = requests.baseUrl(context);
        if (fate instanceof ChangeOutcome.Undecided undecided) {
            String progress =
                    "%d of %d answers".formatted(undecided.answers(), undecided.answers() + undecided.awaited());
            return Future.succeededFuture(
                    new Answer(202, Map.of("x-progress", progress, "retry-after", "2"), Buffer.buffer()));
        }
        BundleWriter bundle = new BundleWriter(baseUrl, "batch-response");
        ResponseEntries responses = new ResponseEntries(baseUrl);
        if (fate instanceof ChangeOutcome.Ended ended) {
            bundle.add(ResponseEntries.refused(ended.problem()));
            return Future.succeededFuture(FhirAnswer.of(200, bundle.whole()));
        }
        ChangeId committed = ((ChangeOutcome.Committed) fate).change();
        return work.read(session -> {
            FhirReadApi.reader(session, caller, Permission.READ, baseUrl)
                    .written(committed)
                    .forEach(written -> bundle.add(responses.written(written)));
            ObjectNode whole = bundle.whole();
            return FhirAnswer.of(200, whole);
        });
    }
}
