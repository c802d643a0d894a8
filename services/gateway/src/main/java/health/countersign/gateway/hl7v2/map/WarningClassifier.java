package health.countersign.gateway.hl7v2.map;

import health.countersign.gateway.hl7v2.wire.Hl7Error;
import health.countersign.gateway.hl7v2.wire.Hl7Message;
import health.countersign.gateway.hl7v2.wire.Position;
import health.countersign.gateway.hl7v2.wire.Segment;
import health.countersign.gateway.hl7v2.wire.Value;
import health.countersign.gateway.journal.MessageWarning;
import health.countersign.gateway.write.EntryNames;
import health.countersign.gateway.write.FhirJsonBuilder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Turns the warnings of a translation into those of the message's status. A lost clinical fact needs attention, and is
 * named in plain words. Unlike an acknowledgment, the status of an unrestricted message can contain patient data.
 */
final class WarningClassifier {
    private final Hl7Message message;
    private final boolean restricted;

    /** The segments by their location, such as {@code OBX^2}. */
    private final Map<String, Segment> segments = new HashMap<>();

    /** The entry that a segment belongs to, such as the RXE of a TQ1. */
    private final Map<Segment, Segment> entries = new HashMap<>();

    /** The entries whose unread fields are not a further loss. */
    private final Set<Segment> explained = new HashSet<>();

    private WarningClassifier(Hl7Message message) {
        this.message = message;
        this.restricted =
                ConfidentialityMapper.requestedLabel(message.segments()).isPresent()
                        || !message.header().peekCode(26).matches("|N|U|UC");
        message.segments().forEach(segment -> segments.put(segment.location(0), segment));
        SegmentGroup all = new SegmentGroup(message.segments());
        assignEntries(all.before("ORC"), Optional.empty());
        for (SegmentGroup order : all.split("ORC")) {
            // The encoded order (RXE) takes the place of the request (RXO).
            order.first("RXE").ifPresent(rxe -> explained.addAll(order.all("RXO")));
            assignEntries(order, order.first("RXE").or(() -> order.first("RXO")));
        }
    }

    /** Returns the warnings for the status. Call it after all mappers have run. */
    static List<MessageWarning> classify(Hl7Message message, List<MappingWarning> warnings) {
        WarningClassifier classifier = new WarningClassifier(message);
        List<MessageWarning> all = new ArrayList<>();
        warnings.forEach(warning -> all.add(classifier.classify(warning)));
        message.segments().forEach(segment -> all.addAll(classifier.unreadFacts(segment)));
        return all.stream().distinct().toList();
    }

    private void assignEntries(SegmentGroup group, Optional<Segment> initial) {
        Optional<Segment> entry = initial;
        for (Segment segment : group.segments()) {
            if (segment.is("PID")) {
                entry = Optional.empty();
            } else if (ClinicalField.entryOf(segment).isPresent()) {
                entry = Optional.of(segment);
            }
            entry.ifPresent(owner -> entries.put(segment, owner));
        }
    }

    private MessageWarning classify(MappingWarning warning) {
        Hl7Error error = warning.error();
        Optional<Segment> segment =
                Optional.ofNullable(segments.get(error.location().replaceFirst("\\d+$", "0")));
        return switch (warning.kind()) {
            case ROUTINE -> MessageWarning.routine(error.describe());
            case OMITTED_VALUE ->
                segment.flatMap(found -> ClinicalField.of(found).stream()
                                .filter(field -> found.location(field.number()).equals(error.location())
                                        && applies(field, found))
                                .findFirst()
                                .map(field -> lostValue(field, found, found.peek(field.number()))))
                        .orElseGet(() -> MessageWarning.routine(error.describe()));
            case ATTENTION -> attention(warning, segment.filter(found -> entries.get(found) == found));
        };
    }

    private MessageWarning attention(MappingWarning warning, Optional<Segment> entry) {
        entry.ifPresent(explained::add);
        String subject = entry.map(this::describe).orElse(restricted ? "" : warning.subject());
        String location = warning.error().location();
        String text = FhirJsonBuilder.joined(
                " ",
                warning.error().text(),
                subject.isEmpty() ? "" : "This concerns " + subject + ".",
                location.isEmpty() ? "" : "(" + location.replaceFirst("\\^\\d+\\^", "-") + ")");
        return warning.missingType().isEmpty()
                ? MessageWarning.attention(text)
                : MessageWarning.notStored(warning.missingType(), text);
    }

    /** Returns a warning for each clinical field of a segment, or repetition of one, that no mapper has read. */
    private List<MessageWarning> unreadFacts(Segment segment) {
        List<ClinicalField> fields = ClinicalField.of(segment).stream()
                .filter(field -> !field.isCode() && applies(field, segment))
                .toList();
        if (fields.isEmpty() || explained.contains(entries.get(segment)) || statesNoFact(segment)) {
            return List.of();
        }
        Map<Integer, Integer> firstUnreadRepetitions = segment.unread()
                .filter(position -> position.component() == 0)
                .collect(Collectors.toMap(Position::field, Position::repetition, Math::min));
        List<MessageWarning> lost = new ArrayList<>();
        for (ClinicalField field : fields) {
            int repetition = firstUnreadRepetitions.getOrDefault(field.number(), -1);
            if (field.isEntry() && repetition == 0) {
                explained.add(segment);
                return List.of(lostEntry(field, segment));
            }
            if (repetition >= 0) {
                Value value = segment.all(field.number()).get(Math.max(0, repetition - 1));
                lost.add(lostValue(field, segment, value.peek()));
            }
        }
        return List.copyOf(lost);
    }

    /** Returns whether a segment is a deletion, or only repeats an entry as the context of the message. */
    private boolean statesNoFact(Segment segment) {
        return switch (segment.name()) {
            case "OBX" -> segment.peekCode(11).matches("[DW]");
            case "PRB" -> segment.peekCode(1).matches("UC|LI|UN");
            case "DG1" -> message.code().equals("SIU");
            case "OBR" -> message.code().equals("MDM");
            default -> false;
        };
    }

    /** A billing office stores no clinical facts, so only its charges count. */
    private boolean applies(ClinicalField field, Segment segment) {
        String type = Optional.ofNullable(entries.get(segment))
                .flatMap(ClinicalField::entryOf)
                .map(ClinicalField::type)
                .orElse("");
        return (field.type().equals("*") || field.type().equals(type))
                && message.code().equals("DFT") == field.type().equals("ChargeItem");
    }

    private MessageWarning lostEntry(ClinicalField field, Segment segment) {
        String value = field.nameField() == field.number() ? "" : quote(segment.peek(field.number()));
        return MessageWarning.notStored(
                field.type(),
                "The record does not have %s (%s). Only the original message has it."
                        .formatted(describe(segment), FhirJsonBuilder.joined(": ", field.name(), value)));
    }

    private MessageWarning lostValue(ClinicalField field, Segment segment, Value value) {
        return MessageWarning.attention("%s of %s was not stored (%s)."
                .formatted(
                        field.isEntry() ? "A value" : "The " + field.words(),
                        entries.containsKey(segment) ? describe(entries.get(segment)) : "the patient",
                        FhirJsonBuilder.joined(": ", field.name(), quote(value))));
    }

    private String describe(Segment entry) {
        ClinicalField field = ClinicalField.entryOf(entry).orElseThrow();
        return EntryNames.describe(
                field.words(), restricted ? "" : DataTypeMapper.label(entry.peek(field.nameField())));
    }

    private String quote(Value value) {
        return restricted ? "" : EntryNames.quote(value.text());
    }
}
