package health.countersign.lab.demonstration;

import static health.countersign.lab.demonstration.DemonstrationContext.BILLING_OFFICE;
import static health.countersign.lab.demonstration.DemonstrationContext.HOSPITAL;
import static health.countersign.lab.demonstration.DemonstrationContext.INSURER;

import health.countersign.client.Change;
import health.countersign.client.Entry;
import health.countersign.client.Proposal;
import health.countersign.client.Refusal;
import health.countersign.lab.attack.CitationForger;
import health.countersign.lab.attack.FhirSamples;
import health.countersign.lab.demonstration.DemonstrationStep.State;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Submits a claim for a visit that no hospital has recorded. The billing office's own service would stop a claim
 * without proof of the visit, so the claim has a forged proof, which only the other organizations can refuse.
 */
record FalseClaimDemonstration(DemonstrationContext context) implements Demonstration {
    /**
     * Submits one claim at a time. A change builds on its author's undecided changes, so a concurrent claim would be
     * rejected together with the first one, instead of for its own forgery.
     */
    @Override
    public synchronized DemonstrationResult run(Consumer<DemonstrationStep> steps)
            throws IOException, TimeoutException {
        String claim = UUID.randomUUID().toString();
        String visit = UUID.randomUUID().toString();
        Change change = Change.of("demonstration of a false claim")
                .entry(claim(claim, visit))
                .citation(CitationForger.withId(proofOfRealVisit(), visit));
        String id = context.call(
                        BILLING_OFFICE,
                        client -> client.submit(context.patient().card(), change))
                .change();
        steps.accept(new DemonstrationStep(
                "claim",
                State.ACTION,
                context.nameOf(BILLING_OFFICE) + " claims $120 for a visit that never happened",
                "A claim needs proof of the visit, so it forges one from a real visit's proof."));
        Proposal proposal = new SignatureWatcher(context, BILLING_OFFICE, steps).watch(id);
        reportRules(proposal.refusals(), steps);
        return conclude(proposal, claim, steps)
                .withLink("See the refusal at " + context.nameOf(INSURER), context.chart(INSURER, "history"))
                .withCommands(context.historyCommand(INSURER));
    }

    private Buffer claim(String id, String visit) {
        JsonObject claim = new JsonObject(
                        Buffer.buffer(FhirSamples.claim(id, context.patient().id(), visit)))
                .put("created", LocalDate.now(ZoneId.systemDefault()).toString())
                .put("provider", JsonObject.of("display", context.nameOf(HOSPITAL)));
        claim.remove("billablePeriod");
        claim.getJsonArray("item").getJsonObject(0).put("productOrService", JsonObject.of("text", "Office visit"));
        return claim.toBuffer();
    }

    private Buffer proofOfRealVisit() throws IOException, TimeoutException {
        String card = context.patient().card();
        Entry visit = context.call(HOSPITAL, client -> client.history(card)).versions().stream()
                .filter(entry -> entry.type().equals("Encounter"))
                .findFirst()
                .orElseThrow(() -> new IOException("the patient's record has no visit"));
        return context.requireSuccess(context.members()
                        .citation(HOSPITAL, BILLING_OFFICE, card, visit.version(), "Encounter/" + visit.id()))
                .body();
    }

    private static void reportRules(List<Refusal> refusals, Consumer<DemonstrationStep> steps) {
        Map<String, String> sentences = new LinkedHashMap<>();
        refusals.forEach(refusal -> sentences.putIfAbsent(refusal.code(), refusal.sentence()));
        sentences.forEach((code, sentence) -> steps.accept(
                new DemonstrationStep("rule-" + code, State.WARNING, "The claim breaks the rule " + code, sentence)));
    }

    private DemonstrationResult conclude(Proposal proposal, String claim, Consumer<DemonstrationStep> steps)
            throws TimeoutException {
        if (!proposal.code().equals("refused")) {
            return DemonstrationResult.unexpected(
                    "The claim should have been refused, but its status is '%s'.".formatted(proposal.code()));
        }
        // The insurer's service can learn the outcome later than the author's service.
        context.call(INSURER, client -> client.outcome(proposal.change(), DemonstrationContext.TIMEOUT));
        int status = context.await(context.members().of(INSURER).get("/fhir/Claim/" + claim))
                .status();
        if (status != 404) {
            return DemonstrationResult.unexpected(
                    "The claim was refused, but reading it at the insurer returned %d instead of 404."
                            .formatted(status));
        }
        steps.accept(new DemonstrationStep(
                "record",
                State.PASSED,
                "Nothing was stored in the record",
                "A request for the claim at %s returns 404 Not Found.".formatted(context.nameOf(INSURER))));
        return DemonstrationResult.success(
                "The claim was refused",
                "Each organization checked the proof against the visit that the hospital had signed. Without their"
                        + " signatures, a claim never reaches the ledger. The history lists the attempt.");
    }
}
