package health.countersign.fhirapi.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Confidentiality;
import health.countersign.domain.OrganizationId;
import health.countersign.fhir.value.ConfidentialityCodes;
import health.countersign.fhirapi.response.FhirResponseBuilder;
import health.countersign.platform.http.Problem;
import health.countersign.platform.http.ProblemException;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.SecurityLabels;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.entry.ResourceRepository.Content;
import health.countersign.store.ledger.RestrictedChangeTable;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Classifies an update to a stored entry as a real modification, a no-op, or a conflict with another organization's
 * change. An update is a no-op if it only resends unchanged or outdated data. No-ops are common, because source systems
 * resend all their data every night and sometimes send outdated versions.
 */
final class UpdateClassifier {
    private static final Pattern ZONE = Pattern.compile("(Z|[+-]\\d\\d:\\d\\d)$");
    private static final Pattern ETAG = Pattern.compile("\\s*(?:W/)?\"?([^\"]*)\"?\\s*");

    private final CardId card;
    private final List<Content> versions;
    private final List<JsonNode> own;

    /**
     * Creates a classifier for updates to one stored resource.
     *
     * @param self this organization. Updates are compared with the versions that it wrote, to detect resent data.
     */
    UpdateClassifier(ResourceRepository resources, CurrentResourceVersion resource, OrganizationId self) {
        this.card = resource.card();
        this.versions = resources.versions(resource);
        this.own = versions.stream()
                .filter(version -> version.author().equals(self))
                .map(UpdateClassifier::tree)
                .toList();
    }

    /** Returns whether this organization wrote any version of the entry. */
    boolean isOurs() {
        return !own.isEmpty();
    }

    private static JsonNode tree(Content version) {
        return FhirJsonCodec.read(version.body());
    }

    /**
     * Normalizes a resource so that it can be compared with another version.
     *
     * @param sourced whether to keep {@code meta.source}. Pass true only if the client sent that element. Older
     *     Countersign releases added it to some stored resources, which must not count as a difference.
     */
    private JsonNode content(JsonNode entry, boolean sourced) {
        ObjectNode content = ServerAssignedFieldRemover.onCard(card, entry);
        return sourced ? content : ServerAssignedFieldRemover.withoutSource(content);
    }

    /**
     * Returns whether an incoming resource must be stored as a new version. Returns false if the client is only
     * resending unchanged or outdated data.
     *
     * @param entry the incoming resource, in the form in which it would be stored on its card
     * @param seen the version that the client claims to have read; see {@link #seenVersion}
     */
    boolean isChange(JsonNode entry, Optional<String> seen) {
        boolean sourced = entry.at("/meta/source").isTextual();
        JsonNode content = content(entry, sourced);
        if (content.equals(content(tree(versions.get(0)), sourced))) {
            return false;
        }
        boolean repeated =
                own.stream().limit(1).anyMatch(last -> content(last, sourced).equals(content));
        return seen.isPresent() || !(repeated || isOlder(entry) || repeatsCorrectedVersion(entry, sourced));
    }

    /**
     * Returns whether an allergy or result repeats the version that a clinician of this organization has since
     * corrected. The record page explains such a correction in a signed note, which the source system does not have.
     */
    private boolean repeatsCorrectedVersion(JsonNode entry, boolean sourced) {
        if (!entry.path("resourceType").asText().matches("AllergyIntolerance|Observation")) {
            return false;
        }
        Set<JsonNode> sentNotes = entry.path("note").valueStream().collect(Collectors.toSet());
        return own.stream()
                .filter(version -> version.path("note")
                        .valueStream()
                        .filter(note -> note.has("authorString") && note.has("time"))
                        .allMatch(sentNotes::contains))
                .limit(1)
                .anyMatch(imported -> lastUpdated(imported).equals(lastUpdated(entry))
                        && content(imported, sourced).equals(content(entry, sourced)));
    }

    /**
     * Returns the confidentiality code of the current version if that version is restricted and the incoming resource
     * has a lower level. A source system that resends a resource does not know that someone has restricted it here, so
     * only a client that has seen the current version may lower the level.
     */
    Optional<String> labelToKeep(SqlSession session, JsonNode sent, Optional<String> seen) {
        Content current = versions.get(0);
        Optional<Confidentiality> requested = SecurityLabels.of(sent);
        return seen.isPresent()
                        || new RestrictedChangeTable(session)
                                .key(current.change())
                                .isEmpty()
                ? Optional.empty()
                : ConfidentialityCodes.ofResource(tree(current))
                        .filter(code -> requested
                                .filter(level -> level.includes(Confidentiality.of(code)))
                                .isEmpty());
    }

    /**
     * Returns whether one of our versions already has all elements of a resource, and the resource does not claim to be
     * newer. A patient's document often names a doctor briefly, or as the doctor was listed years ago.
     */
    boolean onlyRepeatsKnownElements(JsonNode entry) {
        ObjectNode sent = ServerAssignedFieldRemover.onCard(card, entry).without(List.of("meta", "text"));
        boolean isNewer = lastUpdated(entry)
                .flatMap(time -> lastUpdated(tree(versions.get(0))).filter(time::isAfter))
                .isPresent();
        return own.stream()
                .limit(isNewer ? 1 : own.size())
                .map(version -> content(version, false))
                .anyMatch(known -> isPartOf(sent, known));
    }

    private static boolean isPartOf(JsonNode sent, JsonNode known) {
        if (sent.isArray()) {
            return sent.valueStream().allMatch(item -> known.valueStream().anyMatch(other -> isPartOf(item, other)));
        }
        return sent.isObject()
                ? sent.properties().stream().allMatch(field -> isPartOf(field.getValue(), known.path(field.getKey())))
                : sent.equals(known);
    }

    private boolean isOlder(JsonNode entry) {
        Optional<Instant> sent = lastUpdated(entry);
        return sent.isPresent()
                && own.stream()
                        .flatMap(version -> lastUpdated(version).stream())
                        .anyMatch(sent.get()::isBefore);
    }

    /**
     * Returns when the source system last updated a resource. A value without a time zone, or with only a date, is
     * accepted, because some systems send such values.
     */
    static Optional<Instant> lastUpdated(JsonNode resource) {
        try {
            return Optional.ofNullable(resource.path("meta").path("lastUpdated").textValue())
                    .map(UpdateClassifier::instant);
        } catch (DateTimeException unreadable) {
            return Optional.empty();
        }
    }

    private static Instant instant(String text) {
        String time = text.contains("T") ? text : text + "T00:00";
        return OffsetDateTime.parse(ZONE.matcher(time).find() ? time : time + "Z")
                .toInstant();
    }

    /**
     * Returns the version that the client claims to have seen. A {@code meta.versionId} that this server never issued
     * is ignored.
     */
    Optional<String> seenVersion(JsonNode sent, Optional<String> ifMatch) {
        return ifMatch.or(() -> Optional.ofNullable(
                        sent.path("meta").path("versionId").textValue())
                .filter(id -> versions.stream()
                        .anyMatch(version -> version.change().hex().equals(id))));
    }

    /**
     * Returns the version that an update replaces, as the id of the change that wrote that version.
     *
     * <p>Returns empty if the request does not specify a version. The update then replaces the latest version that this
     * organization wrote, whether committed or pending.
     *
     * @throws health.countersign.platform.http.ProblemException if the client has not seen the current version
     */
    Optional<ChangeId> base(OrganizationId self, Optional<String> seen) {
        Content current = versions.get(0);
        if (seen.isEmpty()) {
            if (!current.author().equals(self)) {
                throw conflict(
                        current,
                        Problem.of(
                                428,
                                "base-missing",
                                "Version required",
                                "Another organization wrote the current version of this resource."
                                        + " Read it, and send its ETag in the If-Match header."));
            }
            return Optional.empty();
        }
        Matcher etag = ETAG.matcher(seen.get());
        if (!seen.get().strip().equals("*")
                && !(etag.matches() && etag.group(1).equals(current.change().hex()))) {
            throw conflict(
                    current,
                    Problem.of(
                            412,
                            "stale",
                            "Version conflict",
                            "The resource has changed since you read it. Read it again, reapply your change"
                                    + " and save it."));
        }
        return Optional.of(current.change());
    }

    private static ProblemException conflict(Content current, Problem problem) {
        return FhirResponseBuilder.withHeader(problem, "etag", FhirResponseBuilder.etag(current.change()))
                .exception();
    }
}
