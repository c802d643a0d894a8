package health.countersign.fhirapi.plan;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.chart.merge.MergeResult;
import health.countersign.chart.merge.SourceOrder;
import health.countersign.chart.merge.Stamp;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.Participant;
import health.countersign.fhirapi.response.RenderedResource;
import health.countersign.member.merge.EntryVersions;
import health.countersign.member.merge.ServerAssignedFieldRemover;
import health.countersign.member.submit.DirectorySubmissionGuard;
import health.countersign.platform.auth.Caller;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.content.Content;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.ResourceRepository;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Plans the next version of a stored entry. An edit names the version that it replaces. Any other update is a
 * statement, which is merged into the clinical and demographic entries of a patient, and replaces other entries.
 */
final class UpdatePlanner {
    private final ResourceRepository resources;
    private final EntryTable entries;
    private final Caller caller;
    private final Participant self;
    private final SourceNames sources;
    private final Map<CardId, Boolean> busyCards = new HashMap<>();

    UpdatePlanner(ResourceRepository resources, BundleRequest request) {
        this.resources = resources;
        this.entries = new EntryTable(resources.session());
        this.caller = request.sender().caller();
        this.self = caller.participant();
        this.sources = new SourceNames(request);
    }

    /**
     * A Bundle entry that updates a stored entry.
     *
     * @param current the stored entry as a read returns it
     * @param isMention whether the entry is a provider that a patient's Bundle names
     * @param writer returns the entry as it would be stored, with or without references into the directory
     */
    record Update(
            EntryPlanState plan,
            RenderedResource current,
            boolean isMention,
            Function<Boolean, RequestedResourceWrite> writer) {

        /** Returns whether the client has sent back what it read, which may differ from the stored form. */
        boolean isEcho() {
            return ServerAssignedFieldRemover.of(
                            FhirJsonCodec.read(current.json().getBytes(StandardCharsets.UTF_8)))
                    .equals(ServerAssignedFieldRemover.of(plan.tree()));
        }
    }

    /**
     * Returns the decision with the version that the update builds on, or empty if nothing needs to be written.
     *
     * @throws health.countersign.platform.http.ProblemException 412 or 428 if the client must read the entry first
     */
    Optional<EntryDecision> plan(Update update, EntryDecision decision) {
        EntryPlanState plan = update.plan();
        CurrentResourceVersion stored = plan.entryLocation.known().orElseThrow();
        EntryVersions versions = EntryVersions.committed(resources, stored);
        VersionPrecondition precondition = new VersionPrecondition(versions.versions());
        boolean isOurs = versions.hasVersionBy(self);
        if (plan.repeatsStored || (!isOurs && !plan.entry.isUpdate())) {
            return Optional.empty();
        }
        boolean isMerged = EntryVersions.areMerged(stored.card(), stored.type());
        boolean isFromGateway = isMerged && sources.gatewayStamp(plan).isPresent();
        Optional<String> seen =
                isFromGateway ? plan.entry.ifMatch() : precondition.seenVersion(plan.tree(), plan.entry.ifMatch());
        if (seen.isEmpty() && isMerged && (isOurs || isFromGateway)) {
            return planStatement(update, withPending(versions, stored), versions)
                    .map(merge -> decision.mergedInto(merge.base()));
        }
        if (seen.isEmpty()) {
            plan.keptLabel = precondition.labelToKeep(resources.session(), plan.tree());
        }
        if (isUnchanged(update, versions, seen.isPresent())) {
            return Optional.empty();
        }
        if (stored.isInDirectory() && !isOurs) {
            throw DirectorySubmissionGuard.notOwner();
        }
        if (seen.isEmpty() && !versions.latest().writtenBy().equals(self)) {
            throw precondition.versionRequired();
        }
        return Optional.of(decision.withBase(seen.map(precondition::requireCurrent)));
    }

    private boolean isUnchanged(Update update, EntryVersions versions, boolean isEdit) {
        ResendDetector resends = new ResendDetector(versions, self);
        // The resource may have been stored before the directory listed its providers.
        return Stream.of(true, false)
                        .map(update.writer())
                        .map(RequestedResourceWrite::resource)
                        .anyMatch(resource -> versions.hasContentOf(versions.latest(), resource)
                                || (!isEdit && resends.isResend(resource))
                                || (update.isMention() && resends.onlyRepeatsKnownElements(resource)))
                || update.isEcho();
    }

    private Optional<PlannedMerge> planStatement(Update update, EntryVersions versions, EntryVersions committed) {
        EntryPlanState plan = update.plan();
        boolean isPending =
                !versions.latest().change().equals(committed.latest().change());
        RequestedResourceWrite sent = update.writer().apply(true);
        if (!isPending && repeatsOnlyVersion(plan, versions, sent.resource())) {
            return Optional.empty();
        }
        MergeResult result = merge(plan, versions, exact(sent));
        if (result.needsWrite() && !isPending) {
            // The entry may have been stored before the directory listed its providers, or be read in another form.
            Stream<JsonNode> unredirected = Stream.of(false)
                    .map(update.writer())
                    .filter(other -> !other.entry().equals(sent.entry()))
                    .map(UpdatePlanner::exact);
            Stream<JsonNode> echoed = Stream.of(update)
                    .filter(Update::isEcho)
                    .map(_ -> versions.latest().tree());
            result = Stream.concat(unredirected, echoed)
                    .map(other -> merge(plan, versions, other))
                    .filter(other -> !other.needsWrite())
                    .findFirst()
                    .orElse(result);
        }
        plan.mergeResult = Optional.of(result);
        plan.merge = Optional.of(new PlannedMerge(versions.latest().change(), result.isAsSent(), result.notice()));
        // The outcome of an undecided version is not known yet, so a repetition must not be reported as stored.
        return result.needsWrite() || isPending ? plan.merge : Optional.empty();
    }

    /** Recognizes the most common case of a nightly export without dividing the resource into elements. */
    private boolean repeatsOnlyVersion(EntryPlanState plan, EntryVersions versions, JsonNode resource) {
        if (versions.versions().size() > 1
                || plan.alias.isPresent()
                || sources.gatewayStamp(plan).isPresent()) {
            return false;
        }
        return versions.hasContentOf(versions.latest(), resource)
                && (!resource.at("/meta/versionId").isTextual()
                        || SourceOrder.of(resource)
                                .version()
                                .equals(SourceOrder.of(versions.latest().tree()).version()));
    }

    private MergeResult merge(EntryPlanState plan, EntryVersions versions, JsonNode resource) {
        return versions.merge(sources.statement(plan, resource, versions.sourceOf(caller, resource)));
    }

    private EntryVersions withPending(EntryVersions versions, CurrentResourceVersion stored) {
        return busyCards.computeIfAbsent(stored.card(), entries::hasProposed)
                ? versions.withPending(entries, stored, caller)
                : versions;
    }

    /** Returns the write with its merged content and its stamp. A retry merges into the version of its first plan. */
    RequestedResourceWrite complete(EntryPlanState plan, RequestedResourceWrite sent) {
        EntryDecision decision = plan.decision.orElseThrow();
        Optional<CurrentResourceVersion> known = plan.entryLocation.known();
        if (!EntryVersions.areMerged(sent.card(), sent.entry().type())) {
            return sent;
        }
        if (known.isEmpty() || (decision.base().isEmpty() && decision.merged().isEmpty())) {
            return sources.gatewayStamp(plan)
                    .or(() -> sources.namedImportStamp(plan, sent.resource()))
                    .map(stamp -> stamp.forFirstVersion(caller.requestTime()))
                    .map(stamp -> withBody(sent, stamped(stamp, sent)))
                    .orElse(sent);
        }
        JsonNode resource = exact(sent);
        MergeResult result = plan.mergeResult.orElseGet(() -> {
            EntryVersions versions = withPending(EntryVersions.committed(resources, known.get()), known.get())
                    .upTo(decision.base().or(decision::merged).orElseThrow());
            return decision.base().isPresent() ? versions.edit(caller, resource) : merge(plan, versions, resource);
        });
        plan.merge = decision.merged().map(base -> new PlannedMerge(base, result.isAsSent(), result.notice()));
        return withBody(sent, EntryVersions.body(result, resource, sent.entry().body()));
    }

    /** Returns whether a planned version has the content of the stored one, once labels have been applied to it. */
    boolean equalsStored(EntryPlanState plan, CurrentResourceVersion stored, JsonNode resource) {
        EntryVersions versions = EntryVersions.committed(resources, stored);
        boolean isReplaced = plan.merge.isEmpty()
                && plan.decision.flatMap(EntryDecision::base).isEmpty();
        return versions.hasContentOf(versions.latest(), resource)
                || (isReplaced && new ResendDetector(versions, self).isResend(resource));
    }

    private static Bytes stamped(Stamp stamp, RequestedResourceWrite write) {
        return Bytes.of(stamp.addTo(write.resource(), write.entry().body().array()));
    }

    private static JsonNode exact(RequestedResourceWrite write) {
        return FhirJsonCodec.readExact(write.entry().body().array());
    }

    private static RequestedResourceWrite withBody(RequestedResourceWrite write, Bytes body) {
        Content.Entry entry =
                new Content.Entry(write.entry().type(), write.entry().id(), body);
        return new RequestedResourceWrite(write.card(), write.opens(), entry, entry.resource(), write.base());
    }
}
