package health.countersign.member.merge;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.chart.merge.EntryHistory;
import health.countersign.chart.merge.MergeResult;
import health.countersign.chart.merge.Stamp;
import health.countersign.chart.merge.Statement;
import health.countersign.chart.merge.StatementMerger;
import health.countersign.chart.merge.StoredVersion;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Digest;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.domain.Section;
import health.countersign.platform.auth.Caller;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.ResourceSectionTable;
import health.countersign.rules.resource.SiteTag;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.entry.ResourceRepository.Content;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * The versions of one entry on a patient's card, into which statements are merged.
 *
 * @param versions at least one version, newest first
 */
public record EntryVersions(CardId card, List<Content> versions) {
    private static final int HASH_LENGTH = 16;

    /** Returns whether statements are merged into entries of a type. Other entries are replaced as a whole. */
    public static boolean areMerged(CardId card, String type) {
        ResourceSectionTable sections = ResourceSectionTable.r4();
        return !card.isDirectory()
                && sections.supports(type)
                && List.of(Section.IDENTITY, Section.MEDICAL).contains(sections.sectionOf(type));
    }

    /** Returns the committed versions of an entry. */
    public static EntryVersions committed(ResourceRepository resources, CurrentResourceVersion entry) {
        return new EntryVersions(entry.card(), resources.versions(entry));
    }

    /** Adds the undecided versions of the caller's organization, on which its next version builds. */
    public EntryVersions withPending(EntryTable entries, CurrentResourceVersion entry, Caller caller) {
        OrganizationId self = caller.organization();
        Stream<Content> pending = entries.proposedBy(caller.participant(), card, entry.type(), entry.id()).stream()
                .map(version ->
                        new Content(version.change(), caller.requestTime().toEpochMilli(), self, version.body()));
        return new EntryVersions(card, Stream.concat(pending, versions.stream()).toList());
    }

    /** Leaves out the versions after the given one. Nothing is left out if that version has failed. */
    public EntryVersions upTo(ChangeId version) {
        int index = versions.stream().map(Content::change).toList().indexOf(version);
        return new EntryVersions(card, versions.subList(Math.max(index, 0), versions.size()));
    }

    public Content latest() {
        return versions.getFirst();
    }

    public boolean hasVersionBy(Participant author) {
        return versions.stream().anyMatch(version -> version.writtenBy().equals(author));
    }

    /**
     * Returns the source name of a caller's edits and single requests. It is a hash that differs from card to card,
     * because other organizations read it.
     */
    public String sourceOf(Caller caller, JsonNode resource) {
        return Stamp.FHIR + hash(card, caller.organization().value(), caller.subject(), Statement.systemOf(resource));
    }

    /**
     * Returns the name under which a gateway's source is stamped on an entry. An identity entry gets only a hash,
     * because it is never restricted, and the name of a clinic or a department can reveal confidential care.
     */
    public static String stampedName(CardId card, String type, String source) {
        return ResourceSectionTable.r4().sectionOf(type) == Section.IDENTITY
                ? source.substring(0, source.indexOf(':') + 1) + hash(card, source)
                : source;
    }

    private static String hash(CardId card, String... parts) {
        String text = card.value() + "\n" + String.join("\n", parts);
        return Digest.of(text.getBytes(UTF_8)).hex().substring(0, HASH_LENGTH);
    }

    public MergeResult merge(Statement statement) {
        return StatementMerger.merge(
                history(statement.resource().at("/meta/source").isTextual()), statement);
    }

    public MergeResult edit(Caller caller, JsonNode resource) {
        return StatementMerger.edit(
                SiteTag.removeFrom(latest().tree()), SiteTag.removeFrom(resource), sourceOf(caller, resource));
    }

    /** See {@link EntryHistory#asStatedBy}. */
    public JsonNode asStatedBy(Participant author, String source) {
        return history(false).asStatedBy(author.value(), source);
    }

    /** See {@link EntryHistory#asStatedBy(Statement)}. */
    public JsonNode asStatedBy(Statement probe) {
        return history(true).asStatedBy(probe);
    }

    /** See {@link EntryHistory#hasGatewayStatement}. */
    public boolean hasGatewayStatement() {
        return history(false).hasGatewayStatement();
    }

    /**
     * Returns the body of the version that a merge has planned. If the result is as it was sent, the body keeps the
     * bytes that were sent.
     */
    public static Bytes body(MergeResult result, JsonNode sent, Bytes sentBody) {
        return Bytes.of(
                result.isAsSent()
                        ? result.stamp().addTo(sent, sentBody.array())
                        : FhirJsonCodec.bytes(result.stamp().addTo(result.resource())));
    }

    private EntryHistory history(boolean comparesSource) {
        List<StoredVersion> stored = versions.reversed().stream()
                .map(version -> new StoredVersion(
                        version.writtenBy().value(),
                        Instant.ofEpochMilli(version.changed()),
                        SiteTag.removeFrom(version.tree())))
                .toList();
        return new EntryHistory(stored, resource -> content(resource, comparesSource));
    }

    /** Returns whether a resource equals a version, apart from stamps and the fields that servers assign. */
    public boolean hasContentOf(Content version, JsonNode resource) {
        boolean comparesSource = resource.at("/meta/source").isTextual();
        return content(resource, comparesSource).equals(content(FhirJsonCodec.read(version.body()), comparesSource));
    }

    /** Older releases added {@code meta.source} to some resources, so it counts only if the client has sent it. */
    private JsonNode content(JsonNode resource, boolean comparesSource) {
        ObjectNode content = ServerAssignedFieldRemover.onCard(card, resource);
        return comparesSource ? content : ServerAssignedFieldRemover.withoutSource(content);
    }
}
