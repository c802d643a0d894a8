package health.countersign.restapi;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.chart.merge.MergeResult;
import health.countersign.chart.merge.SourceOrder;
import health.countersign.chart.merge.Stamp;
import health.countersign.chart.merge.Statement;
import health.countersign.domain.ChangeId;
import health.countersign.member.access.ApiScopes;
import health.countersign.member.merge.EntryVersions;
import health.countersign.member.submit.Submission;
import health.countersign.platform.auth.Caller;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.SiteTag;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.ResourceRepository;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A {@code /v1} change whose updates have been stamped, and merged if they name no version in {@code bases}.
 *
 * @param notices the statements that were not simply applied, by the index of the entry
 * @param bases the versions from which merged entries have taken values, by the name of the entry
 */
record MergedChange(
        Submission submission, Map<Integer, MergeResult.Notice> notices, Map<String, Optional<ChangeId>> bases) {

    /** Returns whether a change can update an entry that is merged. */
    static boolean mayApplyTo(Submission submission) {
        return submission.opens().isEmpty()
                && submission.entries().stream()
                        .anyMatch(entry -> EntryVersions.areMerged(submission.card(), entry.type()));
    }

    static MergedChange unchanged(Submission submission) {
        return new MergedChange(submission, Map.of(), Map.of());
    }

    static MergedChange of(SqlSession session, Submission submission, Caller caller) {
        ResourceRepository resources = new ResourceRepository(session);
        List<Content.Entry> entries = new ArrayList<>(submission.entries());
        MergedChange merged = new MergedChange(submission, new TreeMap<>(), new HashMap<>());
        for (int index = 0; index < entries.size(); index++) {
            Content.Entry entry = entries.get(index);
            Optional<CurrentResourceVersion> stored =
                    resources.onCard(submission.card(), Optional.of(entry.type()), entry.id());
            if (stored.isPresent() && EntryVersions.areMerged(submission.card(), entry.type())) {
                EntryVersions versions = EntryVersions.committed(resources, stored.get())
                        .withPending(new EntryTable(session), stored.get(), caller);
                entries.set(index, merged.update(index, versions, caller));
            }
        }
        return entries.equals(submission.entries())
                ? unchanged(submission)
                : new MergedChange(submission.withEntries(entries), merged.notices, merged.bases);
    }

    private Content.Entry update(int index, EntryVersions versions, Caller caller) {
        Content.Entry entry = submission.entries().get(index);
        JsonNode sent = FhirJsonCodec.readExact(entry.body().array());
        MergeResult result;
        if (submission.bases().containsKey(entry.name())) {
            result = submission
                    .bases()
                    .get(entry.name())
                    .map(versions::upTo)
                    .orElse(versions)
                    .edit(caller, sent);
        } else if (versions.hasVersionBy(caller.participant())) {
            Stamp stamp = Stamp.statement(versions.sourceOf(caller, sent), SourceOrder.of(sent));
            result = versions.merge(new Statement(
                    caller.participant().value(),
                    stamp,
                    SiteTag.removeFrom(sent),
                    Statement.Kind.SINGLE,
                    caller.requestTime()));
            result.notice()
                    .filter(_ -> caller.hasScope(ApiScopes.READ))
                    .ifPresent(notice -> notices.put(index, notice));
            if (!result.isAsSent() || !versions.latest().writtenBy().equals(caller.participant())) {
                bases.put(entry.name(), Optional.of(versions.latest().change()));
            }
        } else {
            // The signer refuses the change, because ids of different organizations can collide by chance.
            return entry;
        }
        return new Content.Entry(entry.type(), entry.id(), EntryVersions.body(result, sent, entry.body()));
    }
}
