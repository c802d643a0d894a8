package health.countersign.member.submit;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Citation;
import health.countersign.domain.MalformedException;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.fhir.JsonEditor;
import health.countersign.json.JsonLimits;
import health.countersign.json.MalformedJsonException;
import health.countersign.json.StrictJson;
import health.countersign.member.billing.BilledCare;
import health.countersign.platform.http.ProblemException;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.ResourceSectionTable;
import health.countersign.rules.resource.ResourceSectionTable.UnsupportedTypeException;
import health.countersign.store.content.Content;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Parses the JSON request body with which a client submits a change.
 *
 * <p>The body has a list of {@code entries}, each with either a {@code resource} or a {@code body}. The optional fields
 * are {@code reason}, {@code facts}, {@code citations}, {@code bases}, {@code requires}, {@code deadlineSeconds},
 * {@code repeat} and {@code parties}.
 *
 * <p>The resources are preserved byte for byte. Their types determine which section of the card the change writes to.
 */
public final class SubmissionRequestParser {
    private static final Set<String> FIELDS = Set.of(
            "reason", "entries", "facts", "citations", "bases", "requires", "deadlineSeconds", "repeat", "parties");
    private static final Pattern ID = Pattern.compile("[A-Za-z0-9.-]{1,64}");
    private static final Duration DEFAULT_DEADLINE = Duration.ofDays(1);

    private final Map<String, byte[]> fields;
    private final List<JsonNode> resources = new ArrayList<>();

    private SubmissionRequestParser(byte[] body) {
        this.fields = RawJsonSplitter.fields(body);
        for (String name : fields.keySet()) {
            if (!FIELDS.contains(name)) {
                throw new MalformedException("", "the request body has an unknown top-level field");
            }
        }
    }

    /** Splits a request body into its top-level fields. */
    public static SubmissionRequestParser of(byte[] body) {
        return new SubmissionRequestParser(body);
    }

    /** Parses the request body as a change to an existing card. */
    public Submission change(CardId card) {
        if (fields.containsKey("parties")) {
            throw new MalformedException(
                    "/parties",
                    "'parties' is not allowed for an existing card;"
                            + " use /v1/cards/{card}/parties to change its parties");
        }
        return submission(card, Optional.empty());
    }

    /**
     * Parses the request body as the change that creates a card. If the body has no {@code parties} field, the card is
     * shared by all founding members of the consortium.
     */
    public Submission opening(CardId card) {
        Parties parties = tree("parties")
                .map(tree -> Parties.of(texts(tree, "parties").stream()
                        .distinct()
                        .map(OrganizationId::new)
                        .toList()))
                .orElse(Parties.ALL);
        return submission(card, Optional.of(parties));
    }

    private Submission submission(CardId card, Optional<Parties> opens) {
        List<Content.Entry> entries = entries();
        Set<String> facts =
                tree("facts").map(tree -> Set.copyOf(texts(tree, "facts"))).orElse(Set.of());
        Set<ChangeId> requires = new HashSet<>();
        tree("requires").ifPresent(tree -> texts(tree, "requires").forEach(id -> requires.add(new ChangeId(id))));
        return new Submission(
                card,
                opens,
                section(card, entries),
                tree("reason").map(reason -> text(reason, "reason")).orElse(""),
                entries,
                resources,
                facts,
                BilledCare.of(citations()),
                bases(),
                requires,
                deadline(),
                Optional.empty());
    }

    private List<Content.Entry> entries() {
        byte[] json = fields.get("entries");
        if (json == null) {
            throw new MalformedException("/entries", "'entries' is missing");
        }
        List<Content.Entry> entries = new ArrayList<>();
        for (byte[] element : RawJsonSplitter.elements(json)) {
            entries.add(entry(element, "/entries/" + entries.size()));
        }
        if (entries.isEmpty() || entries.size() > Content.MAX_ENTRIES) {
            throw new MalformedException("/entries", "a change must have 1 to " + Content.MAX_ENTRIES + " entries");
        }
        return entries;
    }

    private Content.Entry entry(byte[] element, String pointer) {
        Map<String, byte[]> parts = RawJsonSplitter.fields(element);
        byte[] body;
        if (parts.keySet().equals(Set.of("resource"))) {
            body = parts.get("resource");
        } else if (parts.keySet().equals(Set.of("body"))) {
            body = Base64.getDecoder().decode(text(read(parts.get("body")), pointer + "/body"));
        } else {
            throw new MalformedException(pointer, "an entry must have either a 'resource' or a base64 'body'");
        }
        JsonNode resource = FhirJsonCodec.read(body);
        JsonEditor edits = RoundTripAttachmentNormalizer.edits(resource);
        if (!edits.isEmpty()) {
            body = edits.apply(body);
            resource = FhirJsonCodec.read(body);
        }
        String type = resource.path("resourceType").asText("");
        String id = resource.path("id").asText("");
        if (type.isEmpty() || !ID.matcher(id).matches()) {
            throw new MalformedException(pointer, "a resource must have a 'resourceType' and an 'id'");
        }
        resources.add(resource);
        return new Content.Entry(type, id, Bytes.of(body));
    }

    private static Section section(CardId card, List<Content.Entry> entries) {
        Set<Section> sections = new HashSet<>();
        for (int i = 0; i < entries.size(); i++) {
            try {
                sections.add(
                        ResourceSectionTable.r4().sectionOf(card, entries.get(i).type()));
            } catch (UnsupportedTypeException e) {
                String type = ID.matcher(e.type()).matches() ? e.type() : "?";
                throw new ProblemException(
                        422,
                        "type-unsupported",
                        "Resource type not supported",
                        "Entry " + i + " has the resource type " + type
                                + ", which cannot be stored in any section of a card.");
            }
        }
        if (sections.size() > 1) {
            throw new ProblemException(
                    422,
                    "sections-mixed",
                    "Entries belong to different sections",
                    "All entries of a change must belong to the same section, but these entries belong to "
                            + sections.stream().map(Section::wire).sorted().toList() + ".");
        }
        return sections.iterator().next();
    }

    private List<Citation> citations() {
        return tree("citations")
                .map(tree -> list(tree, "citations").stream().map(Citation::of).toList())
                .orElse(List.of());
    }

    private Map<String, Optional<ChangeId>> bases() {
        Map<String, Optional<ChangeId>> bases = new HashMap<>();
        tree("bases").ifPresent(tree -> {
            if (!(tree instanceof Map<?, ?> map)) {
                throw new MalformedException("/bases", "'bases' must be an object");
            }
            map.forEach((name, base) ->
                    bases.put((String) name, Optional.ofNullable(base).map(SubmissionRequestParser::baseId)));
        });
        return bases;
    }

    private static ChangeId baseId(Object tree) {
        if (tree instanceof String id) {
            return new ChangeId(id);
        }
        throw new MalformedException("/bases", "each value in 'bases' must be a change id or null");
    }

    private Duration deadline() {
        return tree("deadlineSeconds")
                .map(tree -> tree instanceof Long seconds ? seconds : -1L)
                .map(Duration::ofSeconds)
                .orElse(DEFAULT_DEADLINE);
    }

    /**
     * Returns whether the service should resubmit the change automatically, for example if it expires before it is
     * approved. The default is true for a request without a deadline, and false otherwise.
     */
    public boolean repeat() {
        Object repeat = tree("repeat").orElse(!fields.containsKey("deadlineSeconds"));
        if (repeat instanceof Boolean value) {
            return value;
        }
        throw new MalformedException("/repeat", "'repeat' must be true or false");
    }

    private Optional<Object> tree(String name) {
        return Optional.ofNullable(fields.get(name)).map(SubmissionRequestParser::read);
    }

    static Object read(byte[] json) {
        try {
            return StrictJson.read(json, JsonLimits.BODY);
        } catch (MalformedJsonException e) {
            throw new MalformedException("", "the body is not valid JSON");
        }
    }

    private static String text(Object tree, String name) {
        if (tree instanceof String text) {
            return text;
        }
        throw new MalformedException("/" + name, "'" + name + "' must be a string");
    }

    private static List<?> list(Object tree, String name) {
        if (tree instanceof List<?> list) {
            return list;
        }
        throw new MalformedException("/" + name, "'" + name + "' must be an array");
    }

    private static List<String> texts(Object tree, String name) {
        return list(tree, name).stream().map(item -> element(item, name)).toList();
    }

    private static String element(Object item, String name) {
        if (item instanceof String text) {
            return text;
        }
        throw new MalformedException("/" + name, "each element of '" + name + "' must be a string");
    }
}
