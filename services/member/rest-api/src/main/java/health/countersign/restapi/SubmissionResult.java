package health.countersign.restapi;

import health.countersign.domain.CardId;
import health.countersign.domain.Section;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.link.IdentityWarningFinder;
import health.countersign.member.link.LinkedCardPartyChangePropagator;
import health.countersign.member.submit.DerivedConsentPlanner;
import health.countersign.member.submit.Submission;
import health.countersign.member.submit.Submitter;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.ProblemException;
import health.countersign.rules.resource.ConsentRefusal;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.proposal.AutoResubmissionTable;
import health.countersign.store.proposal.ProposalOutbox.OutboxRecord;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of submitting a change: the HTTP response, and any follow-up changes for other cards of the same patient.
 *
 * @param linked the changes that apply the same update to the patient's linked cards; they are signed and stored, but
 *     not sent yet
 */
record SubmissionResult(ApiResponse response, List<OutboxRecord> linked) {
    /**
     * Builds the result of a submission. If the submission adds or removes parties of a card, also signs an equivalent
     * change for each linked card of the same patient. If that fails for a linked card, the response includes a
     * warning. For each Consent with a refusal, a warning names the restrictions that enforce it.
     */
    static SubmissionResult withLinkedCards(
            LocalMember self,
            SqlSession session,
            Submitter submitter,
            Submission submission,
            OutboxRecord signed,
            Instant now) {
        ApiResponse accepted = SubmitApi.accepted(signed);
        if (submission.section() == Section.CONSENT) {
            DerivedConsentPlanner planner = new DerivedConsentPlanner(self, session, submission.card(), now);
            return new SubmissionResult(extend(accepted, List.of(), refusals(planner, submission)), List.of());
        }
        if (submission.handover().isEmpty()) {
            return new SubmissionResult(accepted, List.of());
        }
        List<OutboxRecord> linked = new ArrayList<>();
        JsonArray warnings = new JsonArray();
        for (Submission handover : new LinkedCardPartyChangePropagator(self, session).of(submission)) {
            try {
                OutboxRecord outboxRecord = submitter.signWithin(session, handover);
                new AutoResubmissionTable(session).add(outboxRecord.change(), handover.deadline());
                linked.add(outboxRecord);
            } catch (ProblemException refusal) {
                warnings.add(notHandedOver(handover.card(), refusal));
            }
        }
        new IdentityWarningFinder(session)
                .of(List.of(submission.card()))
                .forEach(warning -> warnings.add(JsonObject.of("code", warning.code(), "message", warning.message())));
        return new SubmissionResult(extend(accepted, linked, warnings), linked);
    }

    private static JsonArray refusals(DerivedConsentPlanner planner, Submission submission) {
        JsonArray warnings = new JsonArray();
        for (Content.Entry entry : submission.entries()) {
            ConsentRefusal refusal = planner.interpret(entry.resource()).remainingAt(planner.now());
            if (!refusal.isEmpty()) {
                warnings.add(
                        JsonObject.of("code", refusal.code(), "message", refusal.describe(), "entry", entry.name()));
            }
        }
        return warnings;
    }

    private static JsonObject notHandedOver(CardId card, ProblemException refusal) {
        String message = "The parties of the linked card %s were not changed: %s"
                .formatted(card, refusal.problem().detail());
        return JsonObject.of("code", "linked-card-not-handed-over", "message", message);
    }

    private static ApiResponse extend(ApiResponse accepted, List<OutboxRecord> linked, JsonArray warnings) {
        JsonObject body = accepted.body().toJsonObject();
        if (!linked.isEmpty()) {
            body.put(
                    "linkedChanges",
                    new JsonArray(linked.stream()
                            .map(outboxRecord -> JsonObject.of(
                                    "card",
                                    outboxRecord.card().value(),
                                    "change",
                                    outboxRecord.change().hex()))
                            .toList()));
        }
        if (!warnings.isEmpty()) {
            body.put("warnings", warnings);
        }
        return new ApiResponse(accepted.status(), accepted.headers(), body.toBuffer());
    }
}
