package health.countersign.store.check;

import health.countersign.domain.ChangeId;
import health.countersign.domain.OrganizationId;

/**
 * A committed assignment of a line.
 *
 * @param at the time of the assignment or of its failure, in epoch milliseconds
 * @param failed whether the assignment has been undone, because the amount could not be posted to the claim
 */
public record StoredAssignment(
        ChangeId change, OrganizationId author, long at, boolean failed, AssignmentTarget target) {
    static StoredAssignment parse(String text) {
        CheckFields fields = CheckFields.parse(text);
        return new StoredAssignment(
                new ChangeId(fields.text("change")),
                new OrganizationId(fields.text("author")),
                fields.json().path("at").asLong(),
                fields.json().path("failed").asBoolean(),
                AssignmentTarget.of(fields));
    }

    String text() {
        return target.json()
                .put("change", change.hex())
                .put("author", author.value())
                .put("at", at)
                .put("failed", failed)
                .toString();
    }

    /** Returns this assignment after it has failed at the given time. */
    public StoredAssignment failedAt(long time) {
        return new StoredAssignment(change, author, time, true, target);
    }
}
