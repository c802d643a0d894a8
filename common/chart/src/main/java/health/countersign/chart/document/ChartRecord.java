package health.countersign.chart.document;

import static health.countersign.chart.reading.Texts.firstOf;
import static health.countersign.fhir.value.FhirJson.has;
import static health.countersign.fhir.value.FhirJson.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.chart.reading.ReadingContext;
import health.countersign.chart.reading.ResourceReader;
import health.countersign.chart.reconcile.OverruledResultFilter;
import health.countersign.chart.reconcile.Reconciler;
import health.countersign.chart.reconcile.RecordEntry;
import health.countersign.chart.reconcile.VersionLoader;
import health.countersign.fhir.value.OriginalLinks;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The entries of one person's linked cards, ready for reading. Each item is the entry's JSON in its card. */
public final class ChartRecord {
    private final List<ObjectNode> cards;
    private final ReadingContext context;
    private final List<RecordEntry<ObjectNode>> committed;
    private final List<RecordEntry<ObjectNode>> unconfirmed;
    private final List<RecordEntry<ObjectNode>> directory;
    private final Map<String, List<RecordEntry<ObjectNode>>> byType;

    /** The entries by card and {@code Type/id}, by card and id, and by their reference in a directory. */
    private final Map<String, RecordEntry<ObjectNode>> targets = new HashMap<>();

    private final Reconciler<ObjectNode> reconciler;
    private final Optional<Set<String>> resultNames;
    private List<RecordEntry<ObjectNode>> results;

    /**
     * Creates a record.
     *
     * @param cards as the REST API returns them, starting with the requested card
     * @param reader has the time and the zone of the reader
     */
    public ChartRecord(List<ObjectNode> cards, ReadingContext reader) {
        this(cards, reader, Optional.empty(), VersionLoader.UNKNOWN);
    }

    /**
     * Creates a record that may have only some of the patient's results.
     *
     * @param resultNames the Observations that count as results. If it is empty, all count that nothing overrules.
     */
    ChartRecord(
            List<ObjectNode> cards, ReadingContext reader, Optional<Set<String>> resultNames, VersionLoader history) {
        this.cards = cards;
        this.resultNames = resultNames;
        this.context = reader.withPatient(subject());
        this.committed = entries("entries");
        this.unconfirmed = entries("unconfirmed");
        this.directory = cards.stream()
                .flatMap(card -> card.path("directory").valueStream())
                .map(node -> entryOf(text(node, "card"), (ObjectNode) node))
                .toList();
        Stream.of(unconfirmed, committed, directory).flatMap(List::stream).forEach(entry -> {
            targets.put(entry.card() + " " + text(entry.item(), "id"), entry);
            targets.put(entry.card() + " " + text(entry.item(), "type") + "/" + text(entry.item(), "id"), entry);
        });
        directory.forEach(entry -> targets.put(text(entry.item(), "reference"), entry));
        this.byType = committed.stream()
                .filter(entry -> !OriginalLinks.isMessage(entry.resource()))
                .collect(Collectors.groupingBy(entry -> text(entry.item(), "type")));
        this.reconciler = new Reconciler<>(this::of, isOnePerson(cards), context.zone(), history);
    }

    /** Returns false if linked cards contradict each other, and so may belong to different people. */
    public static boolean isOnePerson(List<ObjectNode> cards) {
        return cards.stream()
                .flatMap(card -> card.path("flags").valueStream())
                .noneMatch(flag -> text(flag, "code").equals("link-contradictory"));
    }

    /** Returns the {@code Type/id} or the id by which a reference names an entry, however its author wrote it. */
    public static String targetOf(String reference) {
        int history = reference.indexOf("/_history/");
        String name = history < 0 ? reference : reference.substring(0, history);
        return name.startsWith("urn:uuid:")
                ? name.substring("urn:uuid:".length())
                : name.substring(name.lastIndexOf('/', name.lastIndexOf('/') - 1) + 1);
    }

    List<ObjectNode> cards() {
        return cards;
    }

    /** Returns the context in which the resources of a card are read. */
    public ReadingContext contextOf(String card) {
        return context.withResolver(
                reference -> target(card, text(reference, "reference")).map(RecordEntry::resource));
    }

    ReadingContext context() {
        return context;
    }

    public Reconciler<ObjectNode> reconciler() {
        return reconciler;
    }

    List<RecordEntry<ObjectNode>> committed() {
        return committed;
    }

    List<RecordEntry<ObjectNode>> unconfirmed() {
        return unconfirmed;
    }

    List<RecordEntry<ObjectNode>> directory() {
        return directory;
    }

    /** Returns the committed entries of a type, without raw messages and overruled results. */
    List<RecordEntry<ObjectNode>> of(String type) {
        List<RecordEntry<ObjectNode>> all = byType.getOrDefault(type, List.of());
        if (!type.equals("Observation")) {
            return all;
        }
        if (results == null) {
            results = selectResults(all);
        }
        return results;
    }

    private List<RecordEntry<ObjectNode>> selectResults(List<RecordEntry<ObjectNode>> observations) {
        if (resultNames.isPresent()) {
            return observations.stream()
                    .filter(each -> resultNames.get().contains(each.name()))
                    .toList();
        }
        return new OverruledResultFilter<>(reconciler, () -> of("DiagnosticReport"), observations, List.of())
                .filter(observations);
    }

    Optional<RecordEntry<ObjectNode>> target(String card, String reference) {
        String name = targetOf(reference);
        return Optional.ofNullable(targets.getOrDefault(card + " " + name, targets.get(name)));
    }

    private List<RecordEntry<ObjectNode>> entries(String list) {
        return cards.stream()
                .flatMap(card -> nodes(card, list).map(node -> entryOf(text(card, "card"), node)))
                .toList();
    }

    private static Stream<ObjectNode> nodes(ObjectNode card, String list) {
        return card.path("sections")
                .valueStream()
                .flatMap(section -> section.path(list).valueStream())
                .map(ObjectNode.class::cast);
    }

    private RecordEntry<ObjectNode> entryOf(String card, ObjectNode node) {
        String author = firstOf(text(node, "site"), text(node, "author"));
        return new RecordEntry<>(node, card, text(node, "version"), author, node.path("resource"), contextOf(card))
                .withAuthors(() -> List.of(firstOf(text(node, "firstAuthor"), author), author));
    }

    /**
     * Returns the Patient that says most, with the death that any organization has recorded. If the linked cards
     * contradict each other, only the requested card counts.
     */
    private JsonNode subject() {
        List<ObjectNode> own = isOnePerson(cards) ? cards : cards.subList(0, 1);
        List<JsonNode> recorded = patients(own, "entries").toList();
        ObjectNode subject = ChartJson.object();
        Stream.concat(recorded.stream(), patients(own, "unconfirmed"))
                .min(Comparator.comparing((JsonNode patient) -> !has(patient, "name"))
                        .thenComparing(patient -> !has(patient, "birthDate"))
                        .thenComparing(patient -> !has(patient, "telecom")))
                .ifPresent(patient -> subject.setAll((ObjectNode) patient));
        for (JsonNode patient : recorded.reversed()) {
            if (patient.path("deceasedBoolean").booleanValue()) {
                subject.put("deceasedBoolean", true);
            }
            if (has(patient, "deceasedDateTime")) {
                subject.set("deceasedDateTime", patient.get("deceasedDateTime"));
            }
        }
        return subject;
    }

    private static Stream<JsonNode> patients(List<ObjectNode> cards, String list) {
        return cards.stream()
                .flatMap(card -> nodes(card, list))
                .filter(node -> text(node, "type").equals("Patient"))
                .map(node -> node.path("resource"))
                .filter(patient -> !ResourceReader.isEnteredInError(patient));
    }
}
