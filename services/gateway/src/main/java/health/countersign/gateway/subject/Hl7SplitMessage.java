package health.countersign.gateway.subject;

import health.countersign.domain.Section;
import health.countersign.fhir.identity.MessageSubject;
import health.countersign.fhir.value.Identifier;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** An HL7 v2 message. Each part has the segments from one PID segment to the next. */
final class Hl7SplitMessage implements SplitMessage {
    private static final Pattern PATIENT_START = Pattern.compile("(?<![^\\r\\n])(?=[ \\t]{0,16}PID\\p{Punct})");
    private static final Pattern ENCODING =
            Pattern.compile("MSH\\p{Punct}(\\p{Punct})(\\p{Punct})\\p{Punct}(\\p{Punct})");
    private static final Pattern FINANCIAL = Pattern.compile("\\p{Punct}(DFT|BAR)\\p{Punct}");
    private static final Pattern SEGMENT_NAME = Pattern.compile("(?m)^[ \\t]{0,16}([A-Y][A-Z0-9]{2})\\p{Punct}");

    /** The segments whose data belongs to the Patient resource, which only the erasure of a whole card covers. */
    private static final Set<String> DEMOGRAPHIC = Set.of("PID", "PD1", "NK1", "MRG", "GT1", "IN1", "IN2", "IN3");

    private final DecodedText content;
    private final String header;
    private final List<String> groups;

    /** The separators of components, repetitions and subcomponents, in this order. */
    private final String separators;

    Hl7SplitMessage(DecodedText content) {
        this.content = content;
        // The added line break gives a message that starts with PID a header too.
        List<String> pieces = PATIENT_START.splitAsStream("\r" + content.text()).toList();
        this.header = pieces.get(0).substring(1);
        this.groups = pieces.subList(1, pieces.size());
        Matcher encoding = ENCODING.matcher(header);
        this.separators = encoding.find() ? encoding.group(1) + encoding.group(2) + encoding.group(3) : "^~&";
    }

    @Override
    public List<MessagePart> parts() {
        boolean financial = FINANCIAL.matcher(header).find();
        return groups.stream()
                .map(group ->
                        new MessagePart(subject(group), financial ? Set.of(Section.BILLING) : sections(group), false))
                .toList();
    }

    @Override
    public Optional<byte[]> without(Set<Integer> erased) {
        return content.join(header, groups, erased);
    }

    private static Set<Section> sections(String group) {
        boolean clinical = SEGMENT_NAME.matcher(group).results().anyMatch(name -> !DEMOGRAPHIC.contains(name.group(1)));
        return clinical ? Set.of(Section.MEDICAL) : Set.of();
    }

    private MessageSubject subject(String group) {
        String pid = group.stripLeading().lines().findFirst().orElseThrow();
        char field = pid.charAt("PID".length());
        List<Identifier> identifiers = IntStream.of(3, 2, 4, 18)
                .mapToObj(number -> piece(pid, field, number))
                .flatMap(value -> Stream.of(value.split(Pattern.quote(separators.substring(1, 2)), -1)))
                .map(this::identifier)
                .toList();
        String name = piece(piece(pid, field, 5), separators.charAt(1), 0);
        return new MessageSubject(
                identifiers,
                piece(component(name, 0), separators.charAt(2), 0),
                component(name, 1),
                MessagePart.date(piece(pid, field, 7)));
    }

    private Identifier identifier(String cx) {
        String authority = component(cx, 3);
        boolean hasOid = piece(authority, separators.charAt(2), 2).equals("ISO");
        return new Identifier(hasOid ? "urn:oid:" + piece(authority, separators.charAt(2), 1) : "", component(cx, 0));
    }

    private String component(String value, int index) {
        return piece(value, separators.charAt(0), index);
    }

    private static String piece(String text, char separator, int index) {
        String[] pieces = text.split(Pattern.quote(String.valueOf(separator)), index + 2);
        return index < pieces.length ? pieces[index] : "";
    }
}
