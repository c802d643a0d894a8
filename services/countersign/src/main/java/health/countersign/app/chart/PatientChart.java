package health.countersign.app.chart;

import static health.countersign.chart.reading.Texts.firstOf;
import static health.countersign.chart.reading.Texts.join;
import static health.countersign.chart.reading.Texts.prefixed;
import static health.countersign.chart.reading.Texts.when;
import static health.countersign.fhir.value.FhirJson.text;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.app.console.CommandFailure;
import health.countersign.chart.reading.Alerts;
import health.countersign.chart.reading.ClinicalTime;
import health.countersign.chart.reading.Group;
import health.countersign.chart.reading.ReadingContext;
import health.countersign.chart.reading.ResourceReader;
import health.countersign.chart.reconcile.Reconciler;
import health.countersign.chart.reconcile.RecordEntry;
import health.countersign.chart.reconcile.ResultSeries;
import health.countersign.fhir.FhirDecimals;
import health.countersign.fhir.value.OriginalLinks;
import java.time.Clock;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.function.Uncheck;

/**
 * One patient's record, prepared for display. It combines all of the patient's cards, and contains only the data that
 * the calling organization is allowed to read.
 */
public final class PatientChart {
    private static final ObjectMapper JSON =
            FhirDecimals.exactMapper(new JsonFactory()).build();

    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("MMM d, uuuu", Locale.US);
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("MMM d, uuuu, HH:mm", Locale.US);

    private final Function<String, JsonNode> service;
    private final JsonNode consortium;
    private final List<JsonNode> cards = new ArrayList<>();
    private final ReferenceResolver references = new ReferenceResolver();
    private final ReadingContext context;
    private final List<ChartEntry> entries;
    private final List<ChartEntry> enteredInError;
    private final List<ChartEntry> unconfirmed;
    private final Reconciler<JsonNode> reconciler;
    private ClinicalWarningFormatter warnings;

    /**
     * Loads the given card and all linked cards of the same patient.
     *
     * @param service takes a request path and returns the server's JSON response; it throws if the server rejects the
     *     request
     * @param clock supplies the instant for which the entries are read, and the reader's time zone
     */
    public PatientChart(Function<String, JsonNode> service, String card, Clock clock) {
        this.service = service;
        this.consortium = service.apply("/v1/consortium").path("document");
        JsonNode wanted = service.apply("/v1/cards/" + card);
        cards.add(wanted);
        wanted.path("joined")
                .valueStream()
                .map(JsonNode::asText)
                .filter(other -> !other.equals(card))
                .forEach(this::add);
        for (JsonNode each : cards) {
            references.addDirectory(each);
            Stream.concat(nodes(each, "unconfirmed"), nodes(each, "entries"))
                    .forEach(node -> references.add(text(each, "card"), node));
        }
        this.context = ReadingContext.of(clock).withPatient(subject());
        Map<Boolean, List<ChartEntry>> committed =
                ClinicalTime.newestFirst(read("entries"), ChartEntry::resource, clock.getZone()).stream()
                        .collect(Collectors.partitioningBy(entry -> ResourceReader.isEnteredInError(entry.resource())));
        this.entries = committed.get(false);
        this.enteredInError = committed.get(true);
        this.unconfirmed = read("unconfirmed");
        this.reconciler = new Reconciler<>(
                type -> of(type).stream().map(this::toRecordEntry).toList(), isOnePerson(), clock.getZone());
    }

    /** Parses a response and preserves the precision of decimals. In FHIR, 128.50 is more precise than 128.5. */
    public static JsonNode parse(byte[] json) {
        return Uncheck.get(() -> JSON.readTree(json));
    }

    private void add(String card) {
        try {
            cards.add(service.apply("/v1/cards/" + card));
        } catch (CommandFailure refused) {
            ((ObjectNode) cards.get(0)).withArray("flags").addObject().put("code", "card-unread");
        }
    }

    private static Stream<JsonNode> nodes(JsonNode card, String list) {
        return card.path("sections")
                .valueStream()
                .flatMap(section -> section.path(list).valueStream())
                .filter(node -> !OriginalLinks.isMessage(node.path("resource")));
    }

    private List<ChartEntry> read(String list) {
        return cards.stream()
                .flatMap(card -> nodes(card, list).map(node -> read(text(card, "card"), node)))
                .toList();
    }

    /** Reads an entry of a card, or an earlier or a proposed version of one. */
    ChartEntry read(String card, JsonNode node) {
        return new ChartEntry(
                card, node, ResourceReader.read(node.path("resource"), contextOf(card)), Optional.empty());
    }

    private ReadingContext contextOf(String card) {
        return context.withResolver(reference -> references.resolve(card, reference));
    }

    private RecordEntry<JsonNode> toRecordEntry(ChartEntry entry) {
        JsonNode node = entry.node();
        return new RecordEntry<>(
                node,
                entry.card(),
                text(node, "version"),
                text(node, "author"),
                entry.resource(),
                contextOf(entry.card()),
                () -> List.of(firstOf(text(node, "firstAuthor"), text(node, "author")), text(node, "author")));
    }

    boolean isOnePerson() {
        return all("flags").stream().noneMatch(flag -> text(flag, "code").equals("link-contradictory"));
    }

    /**
     * Returns the Patient resources, with the most complete one first. If the linked cards contradict each other, they
     * may belong to different people, and only the requested card counts.
     */
    List<JsonNode> patients() {
        return Stream.of("entries", "unconfirmed")
                .flatMap(list ->
                        cards.stream().limit(isOnePerson() ? cards.size() : 1).flatMap(card -> nodes(card, list)))
                .filter(node -> text(node, "type").equals("Patient"))
                .map(node -> node.path("resource"))
                .sorted(Comparator.comparing(
                        patient -> Stream.of("name", "birthDate", "gender")
                                .filter(patient::has)
                                .count(),
                        Comparator.reverseOrder()))
                .toList();
    }

    /**
     * A death that one organization recorded applies to the whole record. A death that is pending approval does not.
     */
    private JsonNode subject() {
        ObjectNode subject = JSON.createObjectNode();
        List<JsonNode> patients = patients();
        patients.stream()
                .limit(1)
                .flatMap(JsonNode::propertyStream)
                .forEach(field -> subject.set(field.getKey(), field.getValue()));
        cards.stream()
                .flatMap(card -> nodes(card, "entries"))
                .map(node -> node.path("resource"))
                .filter(resource -> text(resource, "resourceType").equals("Patient") && patients.contains(resource))
                .flatMap(JsonNode::propertyStream)
                .filter(field -> field.getKey().equals("deceasedDateTime")
                        || (field.getKey().equals("deceasedBoolean")
                                && field.getValue().booleanValue()))
                .forEach(field -> subject.set(field.getKey(), field.getValue()));
        return subject;
    }

    ReadingContext context() {
        return context;
    }

    /** Returns the clinical warnings. They are fetched on first use, because a history does not show them. */
    ClinicalWarningFormatter warnings() {
        if (warnings == null) {
            warnings = new ClinicalWarningFormatter(fetchWarnings());
        }
        return warnings;
    }

    /** Returns empty if the request fails, because the record must be printed anyway. */
    private Optional<JsonNode> fetchWarnings() {
        try {
            return Optional.of(service.apply("/v1/cards/%s/warnings".formatted(text(cards.get(0), "card"))));
        } catch (CommandFailure refused) {
            return Optional.empty();
        }
    }

    /** Fetches a subresource of each card, such as its {@code history}. */
    Stream<JsonNode> fetchForEachCard(String subresource) {
        return cards.stream().map(card -> service.apply("/v1/cards/%s/%s".formatted(text(card, "card"), subresource)));
    }

    /**
     * Collects the elements of the named JSON array, such as {@code parties}, from all of the patient's cards.
     * Duplicates are removed.
     */
    Set<JsonNode> all(String list) {
        return cards.stream()
                .flatMap(card -> card.path(list).valueStream())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    boolean canRead(String section) {
        return cards.get(0).at("/sections/%s/readable".formatted(section)).asBoolean();
    }

    /** Returns the committed entries, newest first, without those that were entered in error. */
    List<ChartEntry> entries() {
        return entries;
    }

    /** Returns the {@link #entries} of some resource types. */
    List<ChartEntry> of(String... types) {
        List<String> wanted = List.of(types);
        return entries.stream().filter(entry -> wanted.contains(entry.type())).toList();
    }

    /** Returns one entry for each fact of a list, newest first. */
    List<ChartEntry> lines(Reconciler.FactList list) {
        return reconciler.lines(list).stream().map(ChartEntry::of).toList();
    }

    List<ResultSeries<JsonNode>> results() {
        return reconciler.results();
    }

    List<ChartEntry> enteredInError() {
        return enteredInError;
    }

    /** Returns the entries that were submitted but that the other organizations have not yet approved. */
    List<ChartEntry> unconfirmed() {
        return unconfirmed;
    }

    boolean isAlert(ChartEntry entry) {
        return Alerts.isAlert(entry.resource(), context);
    }

    /** Returns whether an entry is an alert, a critical result, or a current medication, allergy or problem. */
    boolean mustBeShown(ChartEntry entry) {
        return entry.isCritical() || entry.isIn(Group.CURRENT) || isAlert(entry);
    }

    /** Returns the display name of an organization. */
    String name(String id) {
        return consortium
                .path("organizations")
                .valueStream()
                .filter(organization -> text(organization, "id").equals(id))
                .map(organization -> text(organization, "name"))
                .findFirst()
                .orElse(id);
    }

    /**
     * Returns the display names of the organizations as one string. Each element of {@code organizations} is either an
     * organization id or a JSON object with an "organization" field.
     */
    String names(Iterable<JsonNode> organizations) {
        List<String> names = new ArrayList<>();
        organizations.forEach(each -> names.add(name(firstOf(each.asText(""), text(each, "organization")))));
        return join(", ", names);
    }

    /** Formats the author and time of a change. */
    String authorAndTime(JsonNode change) {
        return join(", ", name(text(change, "author")), formatTime(change, TIME));
    }

    /** Formats the sources of an entry or a line. A single entry also has the date on which it was recorded. */
    String source(ChartEntry entry) {
        List<ChartEntry> all = entry.current();
        String names = join(
                ", ", all.stream().map(this::sourceName).distinct().sorted().toList());
        return prefixed("by ", join(", ", names, when(all.size() == 1, formatTime(entry.node(), DAY))));
    }

    /** Names the practice that stated an entry, the member that first signed it, and any member that changed it. */
    String sourceName(ChartEntry entry) {
        return reconciler.attributionOf(toRecordEntry(entry), this::name).describe();
    }

    private String formatTime(JsonNode authored, DateTimeFormatter format) {
        JsonNode at = authored.path("at");
        return when(
                at.isNumber(), format.format(Instant.ofEpochMilli(at.asLong()).atZone(context.zone())));
    }

    /**
     * Returns a status text for an uncommitted change or entry. The text usually names the organizations whose review
     * is still missing.
     */
    String pendingStatus(JsonNode pending) {
        String names = names(pending.path("awaiting"));
        String state = List.of("expired", "rejected").contains(text(pending, "state"))
                ? "the change was not countersigned in time and will be resubmitted"
                : "countersigned; being written to the ledger";
        return names.isEmpty() ? state : "awaiting countersignature by " + names;
    }

    /**
     * Formats the problems that reviewing organizations reported. Each problem is prefixed with the names of the
     * organizations that reported it, as in "Clinic, Insurer: The sum is wrong."
     */
    List<String> findings(JsonNode responses) {
        Map<String, Set<String>> reporters = new LinkedHashMap<>();
        for (JsonNode response : responses) {
            for (JsonNode finding : response.has("reasons") ? response.path("reasons") : List.of(response)) {
                reporters
                        .computeIfAbsent(
                                firstOf(text(finding, "sentence"), text(finding, "code")), key -> new LinkedHashSet<>())
                        .add(name(text(response, "organization")));
            }
        }
        List<String> findings = new ArrayList<>();
        reporters.forEach((sentence, names) -> findings.add(String.join(", ", names) + ": " + sentence));
        return findings;
    }
}
