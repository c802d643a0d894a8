package health.countersign.app.chart;

import static health.countersign.app.chart.FhirValueFormatter.each;
import static health.countersign.app.chart.FhirValueFormatter.first;
import static health.countersign.app.chart.FhirValueFormatter.text;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.app.console.CommandFailure;
import health.countersign.fhir.value.OriginalLinks;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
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
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private final Function<String, JsonNode> service;
    private final JsonNode consortium;
    private final List<JsonNode> cards = new ArrayList<>();
    private final List<ChartEntry> entries;

    /**
     * Loads the given card and all linked cards of the same patient.
     *
     * @param service takes a request path and returns the server's JSON response; it throws if the server rejects the
     *     request
     */
    public PatientChart(Function<String, JsonNode> service, String card) {
        this.service = service;
        this.consortium = service.apply("/v1/consortium").path("document");
        JsonNode wanted = service.apply("/v1/cards/" + card);
        cards.add(wanted);
        each(wanted.path("joined"), JsonNode::asText).stream()
                .filter(other -> !other.equals(card))
                .forEach(this::add);
        this.entries = entries("entries")
                .filter(entry -> !entry.isEnteredInError())
                .sorted(Comparator.comparing(ChartEntry::date).reversed())
                .toList();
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

    private Stream<ChartEntry> entries(String list) {
        return cards.stream()
                .flatMap(card -> card.path("sections")
                        .valueStream()
                        .flatMap(section -> section.path(list).valueStream())
                        .map(node -> new ChartEntry(text(card, "card"), node)))
                .filter(entry -> !OriginalLinks.isMessage(entry.resource()));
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

    /**
     * Returns the entries of the given resource types, newest first. If no type is given, returns the entries of all
     * types. Entries that are marked as entered in error are omitted.
     */
    List<ChartEntry> of(String... types) {
        List<String> wanted = List.of(types);
        return wanted.isEmpty()
                ? entries
                : entries.stream()
                        .filter(entry -> wanted.contains(entry.type()))
                        .toList();
    }

    /** Returns the entries that were submitted but that the other organizations have not yet approved. */
    List<ChartEntry> unconfirmed() {
        return entries("unconfirmed").toList();
    }

    /**
     * Returns the display title of an entry. If the entry references a Medication, returns the title of that
     * Medication.
     */
    String title(ChartEntry entry) {
        String medicine = entry.target("medicationReference", "Medication");
        List<ChartEntry> medicines = entry.resource().has("medicationReference") ? of("Medication") : List.of();
        return medicines.stream()
                .filter(each -> each.key().equals(medicine))
                .findFirst()
                .orElse(entry)
                .title();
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
        organizations.forEach(each -> names.add(name(first(each.asText(""), text(each, "organization")))));
        return FhirValueFormatter.join(", ", names);
    }

    /** Formats the author and time of a change or entry. */
    String authorAndTime(JsonNode authored) {
        return FhirValueFormatter.join(
                ", ", name(text(authored, "author")), FhirValueFormatter.time(authored.path("at")));
    }

    /** Formats the name of the organization that recorded an entry, and the date on which the entry was recorded. */
    String source(ChartEntry entry) {
        return "by " + authorAndTime(entry.node()).replaceFirst(", \\d\\d:\\d\\d$", "");
    }

    /**
     * Returns a status text for an uncommitted change or entry. The text usually names the organizations whose review
     * is still missing.
     */
    String pendingStatus(JsonNode pending) {
        String names = names(pending.path("awaiting"));
        String state = List.of("expired", "rejected").contains(text(pending, "state"))
                ? "the change was not approved in time and will be resubmitted"
                : "approved; being written to the ledger";
        return names.isEmpty() ? state : "waits for " + names;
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
                                first(text(finding, "sentence"), text(finding, "code")), key -> new LinkedHashSet<>())
                        .add(name(text(response, "organization")));
            }
        }
        List<String> findings = new ArrayList<>();
        reporters.forEach((sentence, names) -> findings.add(FhirValueFormatter.join(", ", names) + ": " + sentence));
        return findings;
    }
}
