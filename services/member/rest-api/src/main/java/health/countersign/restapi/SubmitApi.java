package health.countersign.restapi;

import health.countersign.domain.CardId;
import health.countersign.domain.MalformedException;
import health.countersign.domain.Section;
import health.countersign.member.access.ApiScopes;
import health.countersign.member.access.ProfileWriteGuard;
import health.countersign.member.api.RequestParameterParser;
import health.countersign.member.api.SubmissionComponents;
import health.countersign.member.attachment.AttachmentFileService;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.audit.WriteAuditor;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.label.LabelSpreader;
import health.countersign.member.repeat.AttachmentTexts;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.CardHandoverRequestParser;
import health.countersign.member.submit.ErasedDataCheckMode;
import health.countersign.member.submit.Submission;
import health.countersign.member.submit.SubmissionRequestParser;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.Cancellation;
import health.countersign.platform.http.JsonBodyParser;
import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.platform.http.RequestSpan;
import health.countersign.store.audit.AuditAction;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.proposal.AutoResubmissionTable;
import health.countersign.store.proposal.ProposalOutbox.OutboxRecord;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/**
 * The endpoints for submitting changes: {@code POST /v1/cards} creates a card, {@code POST /v1/cards/{card}/changes}
 * writes entries to it, and {@code POST /v1/cards/{card}/parties} replaces its parties.
 */
record SubmitApi(
        LocalMember self,
        StoreExecutor store,
        SubmissionComponents pipeline,
        IdempotencyKeyHandler idempotency,
        AccessAuditor auditor,
        AttachmentFileService files) {

    void mount(Router router) {
        router.post("/v1/cards").handler(this::open);
        router.post("/v1/cards/:card/changes").handler(this::change);
        router.post("/v1/cards/:card/parties").handler(this::handOver);
    }

    private void open(RoutingContext context) {
        CardId card = CardId.random();
        submit(context, body -> read(body, reader -> reader.opening(card)));
    }

    private void change(RoutingContext context) {
        CardId card = RequestParameterParser.card(context);
        submit(context, body -> read(body, reader -> reader.change(card)));
    }

    private void handOver(RoutingContext context) {
        CardId card = RequestParameterParser.card(context);
        submit(context, body -> new ChangeRequest(CardHandoverRequestParser.read(self, card, body), true));
    }

    private void submit(RoutingContext context, Function<byte[], ChangeRequest> reader) {
        Caller caller = BearerAuthHandler.ownCaller(context, ApiScopes.WRITE, self.id());
        JsonBodyParser.requireJson(context);
        idempotency
                .submitOnce(context, caller, responseRecorder -> submit(context, caller, reader, responseRecorder))
                .onSuccess(response -> response.send(context))
                .onFailure(context::fail);
    }

    /**
     * Submits a change. A 409 (conflict) response is recorded in the access audit log, because it reveals what other
     * organizations wrote.
     */
    private Future<ApiResponse> submit(
            RoutingContext context,
            Caller caller,
            Function<byte[], ChangeRequest> reader,
            IdempotencyKeyHandler.ResponseRecorder responseRecorder) {
        byte[] body = JsonBodyParser.bytes(context);
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        ErasedDataCheckMode registration = RequestParameterParser.registration(context);
        return pipeline.submitter()
                .gate()
                .admit()
                .compose(v -> store.compute(() -> requireAllowedEntries(reader.apply(body), caller)))
                .compose(request -> pipeline.citations()
                        .forRequest(purpose, Cancellation.of(context), Cancellation.NEVER, caller.requestTime())
                        .complete(request.submission())
                        .compose(submission -> merge(submission, caller))
                        .compose(merged -> new InheritedLabelApplier(store, files, caller)
                                .apply(merged.submission())
                                .compose(inherited -> spreadLabels(inherited, caller, purpose))
                                .map(labeled -> labeled.after(merged)))
                        .compose(completed -> new DuplicateCardWarningDecorator(store, caller)
                                .around(
                                        completed.submission(),
                                        () -> sign(
                                                request,
                                                completed,
                                                registration,
                                                responseRecorder,
                                                auditor.forWrites(caller, purpose),
                                                RequestSpan.of(context))))
                        .recover(failure -> AccessAuditor.auditFailure(
                                failure,
                                409,
                                () -> auditor.record(
                                        caller, request.submission().card(), "refused change", purpose))));
    }

    private static ChangeRequest requireAllowedEntries(ChangeRequest request, Caller caller) {
        Submission submission = request.submission();
        for (Content.Entry entry : submission.entries()) {
            ProfileWriteGuard.require(caller, submission.card(), entry.type(), entry.id());
        }
        return request;
    }

    private Future<MergedChange> merge(Submission submission, Caller caller) {
        return MergedChange.mayApplyTo(submission)
                ? store.read(session -> MergedChange.of(session, submission, caller))
                : Future.succeededFuture(MergedChange.unchanged(submission));
    }

    /** Spreads the labels of a change. Notices are recorded as a read, because they describe stored entries. */
    private Future<LabeledChange> spreadLabels(
            InheritedLabelApplier.LabeledSubmission inherited, Caller caller, Optional<String> purpose) {
        if (inherited.submission().section() != Section.MEDICAL) {
            return Future.succeededFuture(LabeledChange.unchanged(inherited));
        }
        return AttachmentTexts.search(
                        files,
                        texts -> store.read(session ->
                                LabeledChange.of(new LabelSpreader(self, session, caller, texts), inherited)))
                .compose(labeled -> labeled.hasNotices()
                        ? auditor.record(caller, labeled.submission().card(), "related entries", purpose)
                                .map(labeled)
                        : Future.succeededFuture(labeled));
    }

    /**
     * Signs and submits a change. If the change is a handover, this method also signs an equivalent handover for each
     * linked card of the same patient. All these changes are stored in one database transaction, so that a crash cannot
     * leave only some of them stored.
     */
    private Future<ApiResponse> sign(
            ChangeRequest request,
            LabeledChange labeled,
            ErasedDataCheckMode registration,
            IdempotencyKeyHandler.ResponseRecorder responseRecorder,
            WriteAuditor writes,
            RequestSpan span) {
        Submission submission = labeled.submission();
        List<Submission> group = labeled.group();
        AtomicReference<SubmissionResult> signed = new AtomicReference<>();
        return pipeline.submitter()
                .submit(group, writes.audited(labeled::companions), registration, (session, outboxRecord) -> {
                    request.registerResubmission(session, outboxRecord);
                    signed.set(SubmissionResult.withLinkedCards(
                            self,
                            session,
                            pipeline.submitter(),
                            submission,
                            outboxRecord,
                            writes.clock().instant()));
                    writes.recordGroup(session, group, outboxRecord.change());
                    signed.get()
                            .linked()
                            .forEach(linked ->
                                    writes.recordChange(session, linked.card(), AuditAction.HANDOVER, linked.change()));
                    responseRecorder.store(
                            session,
                            outboxRecord.change(),
                            labeled.addWarnings(signed.get().response(), writes.caller()));
                })
                .onSuccess(outboxRecord -> {
                    span.linkChange(outboxRecord.change());
                    signed.get().linked().forEach(linked -> span.linkChange(linked.change()));
                    signed.get().linked().forEach(pipeline.submitter()::send);
                })
                .map(outboxRecord -> labeled.addWarnings(signed.get().response(), writes.caller()));
    }

    /** A submission, with a flag that enables automatic resubmission until the change is approved or rejected. */
    private record ChangeRequest(Submission submission, boolean repeat) {
        void registerResubmission(SqlSession session, OutboxRecord outboxRecord) {
            if (repeat) {
                new AutoResubmissionTable(session).add(outboxRecord.change(), submission.deadline());
            }
        }
    }

    private static ChangeRequest read(byte[] body, Function<SubmissionRequestParser, Submission> submission) {
        try {
            SubmissionRequestParser reader = SubmissionRequestParser.of(body);
            return new ChangeRequest(submission.apply(reader), reader.repeat());
        } catch (IllegalArgumentException e) {
            throw new MalformedException("", "the request body contains a malformed value");
        }
    }

    static ApiResponse accepted(OutboxRecord outboxRecord) {
        String location = "/v1/proposals/" + outboxRecord.change().hex();
        JsonObject body = new JsonObject()
                .put("change", outboxRecord.change().hex())
                .put("card", outboxRecord.card().value())
                .put("state", "submitted")
                .put("proposal", location);
        return ApiResponse.json(202, body.toBuffer()).with("location", location);
    }
}
