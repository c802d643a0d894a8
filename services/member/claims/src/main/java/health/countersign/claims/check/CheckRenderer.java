package health.countersign.claims.check;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.SiteId;
import health.countersign.member.identity.LocalMember;
import health.countersign.store.check.AssignmentTarget;
import health.countersign.store.check.CheckCardEntries;
import health.countersign.store.check.CheckCursor;
import health.countersign.store.check.CheckEntry;
import health.countersign.store.check.CheckLineTable;
import health.countersign.store.check.CheckTable;
import health.countersign.store.check.CheckTable.StoredCheck;
import health.countersign.store.check.StoredLine;
import health.countersign.store.check.StoredLine.Erasure;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import health.countersign.store.entry.ResourceRepository;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Renders checks and unmatched amounts as JSON. An instance serves one request. */
final class CheckRenderer {
    /** A page of checks ends as soon as it has this many lines. */
    private static final int MAX_LINES_PER_PAGE = 5_000;

    private final SqlSession session;
    private final CheckSiteFinder sites;
    private final Set<CardId> patients = new HashSet<>();
    private final Map<CardId, CheckEntry> entries = new HashMap<>();
    private final Map<CardId, StoredCheck> storedChecks = new HashMap<>();

    public CheckRenderer(LocalMember self, SqlSession session) {
        this.session = session;
        this.sites = new CheckSiteFinder(self, session);
    }

    /** Returns the site of this organization that a check pays. */
    Optional<SiteId> siteOf(StoredCheck stored) {
        return sites.find(entry(stored.card()));
    }

    /** Returns the cards of the patients whose lines have been rendered, for the audit log. */
    public Set<CardId> patients() {
        return Set.copyOf(patients);
    }

    /** Renders a check with all its lines. */
    public ObjectNode check(StoredCheck stored) {
        CheckEntry check = entry(stored.card());
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("id", stored.id());
        json.setAll(check.heading().json().deepCopy());
        json.set("payer", payer(check));
        json.withObjectProperty("payee")
                .put("member", check.parties().payee().value())
                .put("office", check.parties().office().value());
        siteOf(stored).ifPresent(site -> json.withObjectProperty("payee").put("site", site.value()));
        json.put("received", Instant.ofEpochMilli(stored.received()).toString())
                .put(
                        "change",
                        CheckCardEntries.current(session, stored.card(), 0)
                                .orElseThrow()
                                .change()
                                .hex());
        ArrayNode lines = json.putArray("lines");
        new CheckLineTable(session).of(stored.card()).forEach(line -> lines.add(line(check, line)));
        return json;
    }

    /**
     * Renders a page of checks.
     *
     * @param found up to {@code limit + 1} checks; the last one only shows that another page follows
     */
    public ObjectNode checks(List<StoredCheck> found, int limit) {
        ObjectNode page = JsonNodeFactory.instance.objectNode();
        ArrayNode checks = page.putArray("checks");
        int lines = 0;
        while (checks.size() < Math.min(limit, found.size()) && lines < MAX_LINES_PER_PAGE) {
            ObjectNode check = check(found.get(checks.size()));
            lines += check.path("lines").size();
            checks.add(check);
        }
        return checks.size() < found.size()
                ? page.put("next", found.get(checks.size() - 1).cursor(0).text())
                : page;
    }

    /** Renders a page of the work list. */
    public ObjectNode unmatched(CheckCursor after, int limit) {
        List<StoredLine> found = new CheckLineTable(session).unmatched(after, limit + 1);
        ObjectNode page = JsonNodeFactory.instance.objectNode();
        ArrayNode amounts = page.putArray("amounts");
        for (StoredLine line : found.subList(0, Math.min(limit, found.size()))) {
            CheckEntry check = entry(line.check());
            ObjectNode row = amounts.addObject()
                    .put("check", stored(line.check()).id())
                    .put("checkNumber", check.heading().number())
                    .put("date", check.heading().date())
                    .put("currency", check.heading().currency());
            row.set("payer", payer(check));
            row.setAll(line(check, line).remove(List.of("status", "response", "adjustments", "segments")));
        }
        if (found.size() > limit) {
            StoredLine last = found.get(limit - 1);
            page.put("next", stored(last.check()).cursor(last.position()).text());
        }
        return page;
    }

    private StoredCheck stored(CardId card) {
        return storedChecks.computeIfAbsent(
                card, key -> new CheckTable(session).find(card).orElseThrow());
    }

    private CheckEntry entry(CardId card) {
        return entries.computeIfAbsent(
                card, key -> CheckEntry.current(session, card).orElseThrow());
    }

    private static ObjectNode payer(CheckEntry check) {
        return check.heading()
                .json()
                .withObjectProperty("payer")
                .deepCopy()
                .put("member", check.parties().payer().value());
    }

    /** A committed erasure applies at once, although the stored line is updated only a moment later. */
    private ObjectNode line(CheckEntry check, StoredLine stored) {
        StoredLine line = check.erased().contains(stored.position()) ? stored.erased(Erasure.COMMITTED) : stored;
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("line", line.position())
                .put("status", line.status().wire());
        json.setAll(line.line().permanentFields());
        json.setAll(line.line().details());
        line.matchedCard().ifPresent(patients::add);
        line.assignment().ifPresent(assignment -> json.set("assignment", assignment(assignment.target())));
        return json;
    }

    private ObjectNode assignment(AssignmentTarget target) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        target.card().ifPresent(card -> {
            Optional<CurrentResourceVersion> claim =
                    new ResourceRepository(session).onCard(card, Optional.of("Claim"), target.claim());
            claim.ifPresent(found -> patients.add(card));
            json.put(
                    "claim",
                    "Claim/"
                            + claim.map(CurrentResourceVersion::name)
                                    .orElseGet(() -> FhirIdAndSearchIndex.globalId(card, "Claim", target.claim())));
        });
        return target.note().isEmpty() ? json : json.put("note", target.note());
    }
}
