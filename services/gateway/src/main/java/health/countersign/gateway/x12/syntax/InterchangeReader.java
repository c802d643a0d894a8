package health.countersign.gateway.x12.syntax;

import health.countersign.gateway.x12.syntax.Interchange.EnvelopeError;
import health.countersign.gateway.x12.syntax.Interchange.Group;
import health.countersign.gateway.x12.syntax.Interchange.TransactionSet;
import io.xlate.edi.stream.EDIInputFactory;
import io.xlate.edi.stream.EDIStreamEvent;
import io.xlate.edi.stream.EDIStreamException;
import io.xlate.edi.stream.EDIStreamReader;
import io.xlate.edi.stream.EDIStreamValidationError;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.IntStream;

/** Reads X12 segments and validates their envelopes, using StAEDI. */
public final class InterchangeReader {
    private static final Set<String> ENVELOPE = Set.of("ISA", "GS", "ST", "SE", "GE", "IEA");

    /**
     * The logger of the StAEDI parser. Its log level is raised to stop StAEDI from printing its schemas to standard
     * error. The logger is held in this field because it would otherwise be garbage collected and lose that level.
     */
    private static final Logger LIBRARY = Logger.getLogger("io.xlate.edi");

    static {
        LIBRARY.setLevel(Level.WARNING);
    }

    private final List<Group> groups = new ArrayList<>();
    private final List<TransactionSet> sets = new ArrayList<>();
    private final List<Segment> body = new ArrayList<>();
    private final List<List<StringBuilder>> elements = new ArrayList<>();
    private final Set<EDIStreamValidationError> errors = EnumSet.noneOf(EDIStreamValidationError.class);
    private final Delimiters delimiters;
    private Segment interchange = Segment.NONE;
    private Segment group = Segment.NONE;
    private Segment set = Segment.NONE;
    private String tag = "";
    private int count;
    private boolean isComposite;
    private boolean isRepetition;

    private InterchangeReader(Delimiters delimiters) {
        this.delimiters = delimiters;
    }

    /** Returns all interchanges of a file. Throws {@link X12Exception} if one of them cannot be read. */
    public static List<Interchange> read(byte[] file) {
        return CleanedInterchangeText.of(file).stream()
                .map(text -> new InterchangeReader(text.delimiters()).read(text))
                .toList();
    }

    /** Returns the type (ST01) of a file's first transaction set, or an empty string if the file has none. */
    public static String firstSetType(byte[] file) {
        try {
            return read(file).stream()
                    .flatMap(interchange -> interchange.groups().stream())
                    .flatMap(group -> group.sets().stream())
                    .map(set -> set.header().get(1))
                    .findFirst()
                    .orElse("");
        } catch (X12Exception unreadable) {
            return "";
        }
    }

    private Interchange read(CleanedInterchangeText text) {
        EDIInputFactory factory = EDIInputFactory.newFactory();
        factory.setProperty(EDIInputFactory.EDI_VALIDATE_CONTROL_CODE_VALUES, false);
        byte[] bytes = text.text().getBytes(StandardCharsets.UTF_8);
        try (EDIStreamReader reader = factory.createEDIStreamReader(new ByteArrayInputStream(bytes), "UTF-8")) {
            while (reader.hasNext()) {
                onEvent(reader.next(), reader);
            }
        } catch (EDIStreamException | IOException broken) {
            throw X12Exception.unreadable("The interchange cannot be read at or after segment %d (%s): %s"
                    .formatted(count, tag, broken.getMessage()));
        }
        if (groups.isEmpty()) {
            throw X12Exception.unreadable("The interchange has no functional group (GS).");
        }
        return new Interchange(text.delimiters(), interchange, List.copyOf(groups));
    }

    private void onEvent(EDIStreamEvent event, EDIStreamReader reader) {
        switch (event) {
            case START_SEGMENT -> {
                tag = reader.getText();
                count++;
                elements.clear();
                errors.clear();
            }
            case START_COMPOSITE -> {
                startElement(reader);
                isComposite = true;
            }
            case END_COMPOSITE -> isComposite = false;
            case ELEMENT_DATA -> {
                if (!isComposite) {
                    startElement(reader);
                }
                addComponent(reader.getText());
            }
            case END_SEGMENT ->
                onSegmentEnd(new Segment(
                        tag, elements.stream().map(InterchangeReader::stripEnds).toList(), delimiters.component()));
            case ELEMENT_DATA_ERROR -> errors.add(reader.getErrorType());
            case SEGMENT_ERROR ->
                throw X12Exception.unreadable("The segment %s is missing or out of place after segment %d (%s)."
                        .formatted(reader.getText(), count, tag));
            case ELEMENT_DATA_BINARY -> throw X12Exception.unreadable("Binary data (BIN) is not supported.");
            default -> {}
        }
    }

    private void startElement(EDIStreamReader reader) {
        isRepetition = reader.getLocation().getElementOccurrence() > 1 && !elements.isEmpty();
        if (!isRepetition) {
            elements.add(new ArrayList<>());
        }
    }

    /** Adds a component. The gateway reads no repeating element, so a repetition separator is part of the text. */
    private void addComponent(String text) {
        List<StringBuilder> components = elements.get(elements.size() - 1);
        if (isRepetition && !components.isEmpty()) {
            components
                    .get(components.size() - 1)
                    .append(delimiters.repetition())
                    .append(text);
        } else {
            components.add(new StringBuilder(text));
        }
        isRepetition = false;
    }

    private static List<String> stripEnds(List<StringBuilder> components) {
        return IntStream.range(0, components.size())
                .mapToObj(index -> {
                    String text = components.get(index).toString();
                    text = index == 0 ? text.stripLeading() : text;
                    return index == components.size() - 1 ? text.stripTrailing() : text;
                })
                .toList();
    }

    /** Returns whether the control numbers of a group or an interchange differ only in leading zeros. */
    private boolean isSameNumber(Segment trailer) {
        String expected = trailer.is("GE") ? group.get(6) : interchange.get(13);
        return !trailer.is("SE")
                && expected.replaceFirst("^0+", "").equals(trailer.get(2).replaceFirst("^0+", ""));
    }

    private void onSegmentEnd(Segment segment) {
        if (set.exists() && ENVELOPE.contains(tag) && !segment.is("SE")) {
            throw X12Exception.unreadable("The transaction set %s has no SE segment.".formatted(set.get(2)));
        }
        switch (tag) {
            case "ISA" -> interchange = segment;
            case "GS" -> group = segment;
            case "ST" -> set = segment;
            case "SE" -> {
                List<EnvelopeError> envelopeErrors = trailerErrors(segment, body.size() + 2, "4", "3");
                sets.add(new TransactionSet(set, new Loop(List.copyOf(body)), envelopeErrors));
                body.clear();
                set = Segment.NONE;
            }
            case "GE" -> {
                groups.add(new Group(group, List.copyOf(sets), trailerErrors(segment, sets.size(), "5", "4")));
                sets.clear();
            }
            case "IEA" ->
                trailerErrors(segment, groups.size(), "", "").forEach(envelopeError -> {
                    throw X12Exception.unreadable(envelopeError.message());
                });
            default -> {
                if (set.exists()) {
                    body.add(segment);
                }
            }
        }
    }

    /** Returns the errors in a trailer: a wrong count or a wrong control number. */
    private List<EnvelopeError> trailerErrors(Segment trailer, int counted, String countCode, String numberCode) {
        List<EnvelopeError> envelopeErrors = new ArrayList<>();
        if (!trailer.get(1).matches("0*" + counted)) {
            envelopeErrors.add(new EnvelopeError(
                    countCode,
                    "%s gives a count of '%s', but the actual count is %d."
                            .formatted(trailer.name(1), trailer.get(1), counted)));
        }
        if (errors.contains(EDIStreamValidationError.CONTROL_REFERENCE_MISMATCH) && !isSameNumber(trailer)) {
            envelopeErrors.add(new EnvelopeError(
                    numberCode,
                    ("The control number in %s is '%s', which does not match the one in the corresponding"
                                    + " header segment.")
                            .formatted(trailer.name(2), trailer.get(2))));
        }
        return List.copyOf(envelopeErrors);
    }
}
