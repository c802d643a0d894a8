package health.countersign.fhirapi.plan;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.chart.merge.SourceOrder;
import health.countersign.chart.merge.Stamp;
import health.countersign.chart.merge.Statement;
import health.countersign.domain.Section;
import health.countersign.fhirapi.plan.BundleRequest.Entry;
import health.countersign.member.merge.EntryVersions;
import health.countersign.rules.resource.ResourceSectionTable;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Determines the source of each statement in a request, and the statement's position among those of its source. */
record SourceNames(BundleRequest request) {
    /** The source of an import whose user has named none. */
    static final String UNNAMED_IMPORT = Stamp.FHIR + "file";

    private static final Pattern RESOURCE_URL = Pattern.compile("(https?://.+)/[A-Za-z]+/[^/]+");

    /** Returns the stamp that a gateway has sent, if it names the same source as the request's header. */
    Optional<Stamp> gatewayStamp(EntryPlanState entryPlan) {
        return request.source()
                .filter(_ -> !entryPlan.entry.isDeletion())
                .flatMap(source -> Stamp.of(entryPlan.tree())
                        .filter(stamp -> stamp.source().equals(source)))
                .filter(stamp -> stamp.isFromGateway() && !stamp.isEdit())
                .map(stamp -> stamp.withSource(
                        EntryVersions.stampedName(entryPlan.card, entryPlan.entry.type(), stamp.source())));
    }

    /**
     * Returns the stamp for a new medical entry of a named import, which shows whose deletions apply to the entry. An
     * identity entry gets none, because it is never restricted, and a source's name can reveal confidential care.
     */
    Optional<Stamp> namedImportStamp(EntryPlanState entryPlan, JsonNode resource) {
        return request.source()
                .filter(name -> name.startsWith(Stamp.FHIR) && !name.equals(UNNAMED_IMPORT))
                .filter(_ -> request.kind() != BundleRequest.Kind.SINGLE)
                .filter(_ -> ResourceSectionTable.r4().sectionOf(entryPlan.entry.type()) == Section.MEDICAL)
                .map(name -> fhirStamp(entryPlan, resource, name));
    }

    /**
     * Returns the statement that an entry makes.
     *
     * @param resource the entry's resource, in the form in which it would be stored
     * @param caller the source name of the caller's token
     */
    Statement statement(EntryPlanState entryPlan, JsonNode resource, String caller) {
        Optional<Stamp> gateway = gatewayStamp(entryPlan);
        return new Statement(
                request.sender().caller().participant().value(),
                gateway.orElseGet(() -> fhirStamp(entryPlan, resource, caller)),
                resource,
                gateway.isPresent() ? Statement.Kind.MATCHED : kind(entryPlan),
                request.sender().caller().requestTime());
    }

    private Statement.Kind kind(EntryPlanState entryPlan) {
        if (entryPlan.alias.isPresent() || isFoundOnlyBySearch(entryPlan)) {
            return Statement.Kind.MATCHED;
        }
        return request.kind() == BundleRequest.Kind.SINGLE ? Statement.Kind.SINGLE : Statement.Kind.ADDRESSED;
    }

    /** Returns whether a conditional update has found an entry that was created under another address. */
    private boolean isFoundOnlyBySearch(EntryPlanState entryPlan) {
        Entry entry = entryPlan.entry;
        return entry.condition().isPresent()
                && foreignBase(entry).isPresent()
                && !entryPlan
                        .entryLocation
                        .id()
                        .equals(SourceResourceIdentity.of(entry).id());
    }

    private Stamp fhirStamp(EntryPlanState entryPlan, JsonNode resource, String caller) {
        Entry entry = entryPlan.entry;
        if (request.kind() == BundleRequest.Kind.SINGLE) {
            return Stamp.statement(caller, SourceOrder.of(resource));
        }
        String source = Optional.of(resource.at("/meta/source").asText().split("#", 2)[0])
                .filter(system -> !system.isEmpty())
                .or(() -> foreignBase(entry))
                .map(system -> Stamp.FHIR + system)
                .or(() -> request.source().filter(name -> name.startsWith(Stamp.FHIR)))
                .orElse(caller);
        Stamp stamp = Stamp.statement(source, SourceOrder.of(resource));
        if (entryPlan.alias.isPresent()) {
            return stamp.withAlias(entryPlan.alias.get());
        }
        SourceResourceIdentity identity = SourceResourceIdentity.of(entry);
        return identity.isGlobal() && !entry.isUpdateById() ? stamp.withAddress(identity.address()) : stamp;
    }

    private Optional<String> foreignBase(Entry entry) {
        Matcher url = RESOURCE_URL.matcher(entry.fullUrl());
        return url.matches() && !url.group(1).equals(request.sender().baseUrl())
                ? Optional.of(url.group(1))
                : Optional.empty();
    }
}
