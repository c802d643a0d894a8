package health.countersign.gateway.subject;

import health.countersign.domain.Section;
import health.countersign.fhir.identity.MessageSubject;
import health.countersign.fhir.value.Identifier;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A CDA document. Its entries cannot be assigned to one of several patients, so it is erased as a whole. */
record CdaSplitMessage(String xml) implements SplitMessage {
    private static final int MAX_TARGETS = 10;
    private static final int MAX_TARGET_LENGTH = 20_000;
    private static final String PREFIX = "(?:\\w{1,20}:)?";
    private static final Pattern START = Pattern.compile("[\\s\\ufeff]*+<");
    private static final Pattern TARGET = Pattern.compile("<" + PREFIX + "recordTarget[\\s>]");
    private static final Pattern TARGET_END =
            Pattern.compile("</" + PREFIX + "(?:patient|recordTarget)\\s*+>|<" + PREFIX + "guardian[\\s>]");
    private static final Pattern ID = Pattern.compile("<" + PREFIX + "id\\s[^<>]*+>");
    private static final Pattern BIRTH_TIME = Pattern.compile("<" + PREFIX + "birthTime\\s([^<>]*+)>");
    private static final Pattern FAMILY = element("family");
    private static final Pattern GIVEN = element("given");
    private static final Pattern ENTITY = Pattern.compile("&(?:#(x\\p{XDigit}{1,4}|[1-9]\\d{0,4})|\\w{2,4});");

    static boolean accepts(String text) {
        return START.matcher(text).lookingAt();
    }

    @Override
    public List<MessagePart> parts() {
        return TARGET.matcher(xml)
                .results()
                .limit(MAX_TARGETS)
                .map(start -> xml.substring(start.end(), Math.min(xml.length(), start.end() + MAX_TARGET_LENGTH)))
                .map(rest -> TARGET_END.split(rest, 2)[0])
                .map(target -> new MessagePart(subject(target), Set.of(Section.MEDICAL), false))
                .toList();
    }

    @Override
    public Optional<byte[]> without(Set<Integer> erased) {
        return Optional.empty();
    }

    private static MessageSubject subject(String target) {
        List<Identifier> identifiers = ID.matcher(target)
                .results()
                .map(id ->
                        new Identifier("urn:oid:" + attribute(id.group(), "root"), attribute(id.group(), "extension")))
                .toList();
        return new MessageSubject(
                identifiers,
                first(FAMILY, target),
                first(GIVEN, target),
                MessagePart.date(attribute(first(BIRTH_TIME, target), "value")));
    }

    private static Pattern element(String name) {
        return Pattern.compile("<" + PREFIX + name + "(?:\\s[^<>]*+)?>([^<]*+)");
    }

    private static String attribute(String tag, String name) {
        return first(Pattern.compile("\\b" + name + "\\s*+=\\s*+[\"']([^\"']*+)"), tag);
    }

    /** Returns the first group of the first match. Named entities stand for punctuation, which comparisons ignore. */
    private static String first(Pattern pattern, String text) {
        Matcher matcher = pattern.matcher(text);
        return ENTITY.matcher(matcher.find() ? matcher.group(1) : "")
                .replaceAll(entity -> entity.group(1) == null
                        ? ""
                        : Matcher.quoteReplacement(Character.toString(
                                Integer.decode(entity.group(1).replace("x", "0x")))));
    }
}
