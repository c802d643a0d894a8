package health.countersign.gateway.subject;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The text of a message, and the character set that converts the text back to the same bytes. */
record DecodedText(String text, Charset charset) {

    static DecodedText of(byte[] bytes) {
        Charset charset = detect(bytes);
        return new DecodedText(new String(bytes, charset), charset);
    }

    private static Charset detect(byte[] bytes) {
        if (bytes.length > 3 && (bytes[0] == (byte) 0xFF || (bytes[0] != 0 && bytes[1] == 0 && bytes[3] == 0))) {
            return StandardCharsets.UTF_16LE;
        }
        if (bytes.length > 3 && (bytes[0] == (byte) 0xFE || (bytes[0] == 0 && bytes[2] == 0))) {
            return StandardCharsets.UTF_16BE;
        }
        byte[] roundTrip = new String(bytes, StandardCharsets.UTF_8).getBytes(StandardCharsets.UTF_8);
        return Arrays.equals(bytes, roundTrip) ? StandardCharsets.UTF_8 : StandardCharsets.ISO_8859_1;
    }

    /** Returns the bytes of a header and of the pieces that are not erased, or empty if all pieces are erased. */
    Optional<byte[]> join(String header, List<String> pieces, Set<Integer> erased) {
        String rest = IntStream.range(0, pieces.size())
                .filter(index -> !erased.contains(index))
                .mapToObj(pieces::get)
                .collect(Collectors.joining());
        return rest.isEmpty() ? Optional.empty() : Optional.of((header + rest).getBytes(charset));
    }
}
