package health.countersign.lab.demonstration;

import health.countersign.client.Proposal;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.demonstration.DemonstrationStep.State;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** Reports each party's countersignature or refusal of one change when it reaches the author's service. */
final class SignatureWatcher {
    private static final long POLL_MILLIS = 20;

    /** The time to wait for the remaining responses after the change is decided. */
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(1);

    private final DemonstrationContext context;
    private final OrganizationId author;
    private final Consumer<DemonstrationStep> steps;
    private final Set<OrganizationId> awaited = new LinkedHashSet<>();

    SignatureWatcher(DemonstrationContext context, OrganizationId author, Consumer<DemonstrationStep> steps) {
        this.context = context;
        this.author = author;
        this.steps = steps;
    }

    /** Blocks until the change is decided or the timeout has expired, and returns the change's status. */
    Proposal watch(String change) throws TimeoutException {
        context.call(author, client -> client.proposal(change))
                .json()
                .getJsonArray("parties")
                .forEach(party -> awaited.add(new OrganizationId((String) party)));
        awaited.remove(author);
        awaited.forEach(each -> report(each, State.WAITING, "Waiting for %s", ""));
        long startNanos = System.nanoTime();
        Duration limit = DemonstrationContext.TIMEOUT;
        while (true) {
            boolean decided = poll(change);
            Duration elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
            if (decided && elapsed.plus(GRACE_PERIOD).compareTo(limit) < 0) {
                limit = elapsed.plus(GRACE_PERIOD);
            }
            if ((decided && awaited.isEmpty()) || elapsed.compareTo(limit) > 0) {
                String detail = decided ? "The change was decided without it." : "";
                awaited.forEach(each -> report(each, State.SKIPPED, "No response from %s yet", detail));
                return context.call(author, client -> client.proposal(change));
            }
            context.await(context.vertx().timer(POLL_MILLIS));
        }
    }

    /** Reports the new responses, and returns whether the change is decided. This route is not audited. */
    private boolean poll(String change) throws TimeoutException {
        JsonObject status = context.requireSuccess(context.members()
                        .of(author)
                        .get("/v1/proposals/" + change + "/signatures", Duration.ofSeconds(5)))
                .json();
        for (Object each : status.getJsonArray("approvals")) {
            JsonObject approval = (JsonObject) each;
            String detail = "content".equals(approval.getString("basis"))
                    ? "It read the entry, and checked it against its own rules."
                    : "It may not read the entry, so it checked only the signed header.";
            reportOnce(approval, State.PASSED, "%s countersigned", detail);
        }
        for (Object refusal : status.getJsonArray("refusals")) {
            reportOnce((JsonObject) refusal, State.FAILED, "%s refused to sign", "");
        }
        return status.getBoolean("final");
    }

    private void reportOnce(JsonObject response, State state, String title, String detail) {
        OrganizationId organization = new OrganizationId(response.getString("organization"));
        if (awaited.remove(organization)) {
            report(organization, state, title, detail);
        }
    }

    /** Reports an organization's step. The organization's name replaces {@code %s} in the title. */
    private void report(OrganizationId organization, State state, String title, String detail) {
        steps.accept(new DemonstrationStep(
                "signer-" + organization.value(), state, title.replace("%s", context.nameOf(organization)), detail));
    }
}
