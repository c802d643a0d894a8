package health.countersign.gateway.hl7v2.map;

import static java.nio.charset.StandardCharsets.UTF_8;

import health.countersign.gateway.hl7v2.wire.Hl7Message;
import health.countersign.gateway.hl7v2.wire.Segment;
import health.countersign.gateway.hl7v2.wire.Value;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The data that the mappers share while they translate one HL7 v2 message. Not thread-safe.
 *
 * @param keys how many times each resource key (the string from which a resource's id is derived) has been used
 */
record MappingContext(Hl7Message message, DataTypeMapper types, Map<String, Integer> keys) {

    IdentifierMapper identifiers() {
        return types.identifiers();
    }

    /** Applies the mappings in {@code fields.txt} for these segments to the resource update. */
    ResourceUpdate fill(ResourceUpdate entry, SegmentGroup group) {
        return TableDrivenFieldMapper.fill(entry, group, types);
    }

    /** Returns the sending application and facility, which qualify identifiers that name no authority. */
    String sender() {
        return message.header().text(3) + "|" + message.header().text(4);
    }

    /**
     * Returns a string from which to derive the id of a resource whose segments have no identifier. It recurs only if
     * the same message is sent again.
     */
    String messageScopedKey(SegmentGroup group) {
        String content = group.segments().stream().map(Segment::content).collect(Collectors.joining("\r"));
        return sender() + "|" + message.header().text(7) + "|" + message.controlId() + "|"
                + UUID.nameUUIDFromBytes(content.getBytes(UTF_8));
    }

    /**
     * Makes a resource's key unique within the message, by appending a counter from its second use on. An item that a
     * message contains twice thus becomes two resources.
     */
    String uniqueKey(String key) {
        int count = keys.merge(key, 1, Integer::sum);
        return count == 1 ? key : key + "|#" + count;
    }

    /** Returns the first non-empty code or text of a coded value, for use in deriving a resource's id. */
    static String code(Optional<Value> value) {
        return value.flatMap(coded -> Stream.of(1, 4, 2, 5)
                        .map(coded::text)
                        .filter(text -> !text.isEmpty())
                        .findFirst())
                .orElse("");
    }
}
