package health.countersign.gateway.cda;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.journal.MessageWarning;
import health.countersign.gateway.write.FhirJsonBuilder;
import health.countersign.gateway.write.Uncertainty;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Collects the warnings about a document that need a person: clinical facts that were lost or are in doubt. */
final class AttentionCollector {
    private static final int MAX_WARNINGS = 100;

    private final CdaTypeMapper types;

    /** The names of the affected entries, by the warning that they share. */
    private final Map<MessageWarning, Set<String>> names = new LinkedHashMap<>();

    AttentionCollector(CdaTypeMapper types) {
        this.types = types;
    }

    /** Reports a resource that is stored with the uncertainty extension. */
    void addDoubt(EntryKind kind, ObjectNode resource) {
        String doubt = Uncertainty.reason(resource);
        if (!doubt.isEmpty() && !EntryStatus.ROUTINE_DOUBTS.contains(doubt)) {
            add(MessageWarning.attention("Uncertain " + kind.noun() + ": \t. " + doubt), EntryNames.of(resource));
        }
    }

    /** Reports an entry that is not stored, unless it only fills an empty section. */
    void addLeftOut(ClinicalStatement statement, String reason) {
        CdaElement element = statement.element();
        SectionNarrative narrative = types.narrative().of(element.enclosing("section"));
        String name = name(statement);
        boolean filler = name.isEmpty() ? narrative.statesOnlyAbsence() || isEmpty(element) : isFiller(name);
        if (!filler) {
            addNotStored(statement.kind(), reason, EntryNames.of(types, element, name));
        }
    }

    /** Reports a resource that is not stored, and that no clinical statement stands for. */
    void addLeftOut(String resourceType, CdaElement element, String reason) {
        add(
                MessageWarning.notStored(resourceType, "Not stored (" + resourceType + "): \t. " + reason),
                element.location());
    }

    /** Reports an entry that has an unknown template, but is in a section whose entries the gateway maps. */
    void addUnknown(CdaElement entry) {
        CdaElement section = entry.enclosing("section");
        Optional<CdaElement> act = entry.subtree()
                .filter(part -> Set.of("observation", "substanceAdministration", "procedure")
                        .contains(part.name()))
                .findFirst()
                .filter(part -> !isEmpty(part) && !types.narrative().of(section).statesOnlyAbsence());
        EntryKind.listedBy(section)
                .flatMap(kind -> act.map(element -> new ClinicalStatement(kind, element)))
                .filter(statement -> statement.obstacle().isEmpty())
                .ifPresent(statement -> addLeftOut(statement, "The entry does not follow a known template."));
    }

    /** Reports a section whose narrative is not stored as an entry. */
    void addNarrative(EntryKind kind, CdaElement section) {
        addNotStored(
                kind,
                "The section has only text and no coded entries.",
                EntryNames.of(types, section, types.narrative().of(section).content()));
    }

    /** Reports an unmapped element of a stored entry, if it is a reaction, an allergen, a dose or a result. */
    void addUnmapped(ClinicalStatement statement, CdaElement element) {
        String detail = LostDetail.describe(statement, element);
        if (!detail.isEmpty() && !isFiller(name(statement))) {
            add(
                    MessageWarning.attention("Incomplete %s: \t. Only the original document has %s."
                            .formatted(statement.kind().noun(), detail)),
                    EntryNames.of(types, statement.element(), name(statement)));
        }
    }

    /** Returns one warning for each kind of entry and reason. */
    List<MessageWarning> warnings() {
        Stream<MessageWarning> all = names.entrySet().stream()
                .map(group -> new MessageWarning(
                        true,
                        group.getKey().missingType(),
                        group.getKey().text().replace("\t", EntryNames.join(group.getValue()))))
                .sorted(Comparator.comparing(warning -> warning.missingType().isEmpty()));
        Stream<MessageWarning> rest = names.size() > MAX_WARNINGS
                ? Stream.of(MessageWarning.attention("Further entries need attention. Read the original document."))
                : Stream.empty();
        return Stream.concat(all.limit(MAX_WARNINGS), rest).toList();
    }

    private void addNotStored(EntryKind kind, String reason, String name) {
        String type = kind == EntryKind.MEDICATION
                ? "MedicationStatement"
                : kind.resourceTypes().get(0);
        add(MessageWarning.notStored(type, "Not stored (" + kind.noun() + "): \t. " + reason), name);
    }

    /** Adds a name to a warning. A tab in the warning's text marks the position of the names. */
    private void add(MessageWarning warning, String name) {
        names.computeIfAbsent(warning, key -> new LinkedHashSet<>()).add(name);
    }

    private String name(ClinicalStatement statement) {
        CdaElement code = statement.namingCode();
        return CdaTypeMapper.firstText(
                code.attribute("displayName"),
                text(code.first("originalText")),
                text(statement.namingText()),
                code.first("translation").attribute("displayName"),
                text(statement.element().first("text")),
                code.attribute("nullFlavor").isEmpty() ? code.attribute("code") : "");
    }

    private static boolean isFiller(String name) {
        return AbsenceWording.matches(name) || ConcernMapper.isFiller(FhirJsonBuilder.object("text", name));
    }

    private String text(CdaElement text) {
        return CdaTypeMapper.firstText(types.narrative().target(text).text(), text.text());
    }

    /** Returns whether an entry has nothing but null flavors in the elements that could state a fact. */
    private static boolean isEmpty(CdaElement entry) {
        return Stream.of("value", "doseQuantity", "consumable", "participant")
                .flatMap(entry::all)
                .noneMatch(LostDetail::hasValue);
    }
}
