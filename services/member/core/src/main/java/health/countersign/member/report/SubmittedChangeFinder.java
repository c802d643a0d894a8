package health.countersign.member.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FieldPath;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.report.ProposalStatusRenderer.Report;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.ResourceSectionTable;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.ChangeLookup;
import health.countersign.store.entry.ChangeLookup.IndexedChange;
import health.countersign.store.entry.ChangeLookup.UncommittedEntry;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.proposal.ProposalState;
import health.countersign.store.proposal.ProposalTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lets a client trace what happened to the data that it submitted. The changes can be looked up by business identifier,
 * FHIR id, change id or ledger transaction id.
 */
public record SubmittedChangeFinder(LocalMember self, ProposalStatusRenderer reports) {
    private static final int MAX_CHANGES = 100;
    /**
     * The maximum number of uncommitted entries to scan in one search. A scan is needed because the identifier index
     * covers only committed entries.
     */
    private static final int MAX_SCANNED = 10_000;

    /**
     * The maximum number of changes to decrypt when searching for the control number of an HL7 or X12 message. The
     * number is recorded in a change's free-text reason, which is encrypted.
     */
    private static final int MAX_DECRYPTED = 1_000;

    private static final String MESSAGE_PREFIX = "Message ";
    private static final String HASH = "[0-9a-f]{64}";

    /**
     * The result of a search for changes: the JSON reports of the matching changes, and the cards that those changes
     * belong to.
     */
    public record TraceResult(ObjectNode body, Set<CardId> cards) {}

    /** The matching changes, and whether the search was exhaustive. */
    private record Matches(List<ChangeId> changes, boolean isComplete) {}

    /** Returns the changes that match a search string, newest first. */
    public TraceResult of(ResourceAccessPolicy access, String text) {
        SqlSession session = access.session();
        ChangeReportFilter filter = new ChangeReportFilter(self, access);
        Matches found = text.matches(HASH) ? new Matches(byHash(session, text), true) : new Search(session, text).run();
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        ArrayNode list = body.putArray("changes");
        Set<CardId> cards = new LinkedHashSet<>();
        List<Report> all = found.changes().stream()
                .limit(MAX_CHANGES)
                .flatMap(change -> reports.withTimeline(session, change).stream())
                .filter(report -> self.isInvolved(report.header()))
                .toList();
        // A subscriber that was notified of a hidden change must not keep waiting for the report of that change.
        if (isSettled(session, all, text)) {
            body.put("settled", true);
        }
        all.stream().flatMap(report -> filter.apply(report).stream()).forEach(report -> {
            list.add(report.body());
            cards.add(report.header().card());
        });
        body.put("complete", found.isComplete() && found.changes().size() <= MAX_CHANGES);
        return new TraceResult(body, cards);
    }

    /** A site's feed is notified of all commits at its host, whose ids the site can also read on the ledger. */
    private static boolean isSettled(SqlSession session, List<Report> found, String text) {
        return found.stream()
                        .anyMatch(report -> ChangeId.of(report.header()).hex().equals(text)
                                && report.body().path("final").asBoolean())
                || (session.site().isPresent()
                        && text.matches(HASH)
                        && session.asSite(Optional.empty(), all -> new ProposalTable(all).summary(new ChangeId(text)))
                                .filter(summary -> summary.state() == ProposalState.COMMITTED)
                                .isPresent());
    }

    private static List<ChangeId> byHash(SqlSession session, String hash) {
        List<ChangeId> held = new ChangeLookup(session).inTransaction(hash);
        return held.isEmpty() ? List.of(new ChangeId(hash)) : held;
    }

    /** A search for entries by id or business identifier. */
    private final class Search {
        private final SqlSession session;
        private final String text;
        private final FhirReference reference;
        private final ChangeLookup changes;

        private Search(SqlSession session, String text) {
            this.session = session;
            this.text = text;
            this.reference = FhirReference.of(text);
            this.changes = new ChangeLookup(session);
        }

        private Matches run() {
            List<UncommittedEntry> open = changes.open(MAX_SCANNED);
            List<UncommittedEntry> ended = changes.ended(MAX_SCANNED);
            List<ChangeId> found = Stream.concat(
                            committed().flatMap(entry -> changes.versions(entry).stream()),
                            Stream.concat(open.stream(), ended.stream())
                                    .filter(this::matches)
                                    .map(UncommittedEntry::change))
                    .sorted(Comparator.comparingLong(IndexedChange::ord).reversed())
                    .map(IndexedChange::change)
                    .distinct()
                    .toList();
            boolean complete = open.size() < MAX_SCANNED && ended.size() < MAX_SCANNED;
            return found.isEmpty() ? fromMessages(complete) : new Matches(found, complete);
        }

        /**
         * Finds the changes that an HL7 or X12 message caused, given the message's control number. The gateway that
         * imports such messages records this number in each change's free-text reason, so this method searches the
         * reasons.
         */
        private Matches fromMessages(boolean complete) {
            List<ChangeId> own = changes.latestOf(self.id(), MAX_DECRYPTED);
            ChangeEntryReader proposed = new ChangeEntryReader(self, session);
            List<ChangeId> found = own.stream()
                    .filter(change -> new ProposalTable(session)
                            .find(change)
                            .flatMap(proposed::reason)
                            .filter(reason -> reason.startsWith(MESSAGE_PREFIX))
                            .filter(reason -> List.of(reason.substring(MESSAGE_PREFIX.length())
                                            .split(", ", -1))
                                    .contains(text))
                            .isPresent())
                    .toList();
            return new Matches(found, complete && own.size() < MAX_DECRYPTED);
        }

        private Stream<CurrentResourceVersion> committed() {
            ResourceRepository resources = new ResourceRepository(session);
            List<CurrentResourceVersion> named = new ArrayList<>();
            if (reference.type().isPresent() && reference.isLocal()) {
                resources.find(reference.type().get(), reference.id()).ifPresent(named::add);
            } else {
                named.addAll(resources.findByName(text));
            }
            ResourceSectionTable.r4().types().forEach(type -> named.addAll(resources.findByIdentifier(type, text)));
            return named.stream();
        }

        private boolean matches(UncommittedEntry entry) {
            return self.reads(entry.section())
                    && entry.body()
                            .map(Stream::of)
                            .orElseGet(() -> decryptEntries(entry.change().change()))
                            .anyMatch(this::matches);
        }

        /**
         * Decrypts the entries of a change. This is needed to search changes that this organization refused, because
         * those are stored only in encrypted form.
         */
        private Stream<Bytes> decryptEntries(ChangeId change) {
            return new ProposalTable(session)
                    .find(change).stream()
                            .flatMap(proposal -> new ChangeEntryReader(self, session).of(proposal).stream())
                            .map(Content.Entry::body);
        }

        private boolean matches(Bytes body) {
            return FhirJsonCodec.tryRead(body.array())
                    .filter(resource -> reference.refersTo(
                                    resource.path("resourceType").asText(),
                                    resource.path("id").asText())
                            || text.equals(resource.path("id").asText())
                            || hasIdentifier(resource.path("identifier")))
                    .isPresent();
        }

        private boolean hasIdentifier(JsonNode identifiers) {
            return FieldPath.each(identifiers)
                    .anyMatch(identifier -> text.equals(identifier.path("value").asText())
                            || text.equals(identifier.path("system").asText() + "|"
                                    + identifier.path("value").asText()));
        }
    }
}
