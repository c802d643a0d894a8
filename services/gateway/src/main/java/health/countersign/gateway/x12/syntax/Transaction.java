package health.countersign.gateway.x12.syntax;

import health.countersign.gateway.x12.syntax.Envelope.Kind;
import health.countersign.gateway.x12.syntax.Interchange.Group;
import health.countersign.gateway.x12.syntax.Interchange.TransactionSet;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** A transaction set together with the envelopes in which it arrived. */
public record Transaction(Interchange interchange, Group group, TransactionSet set) {
    public Loop body() {
        return set.body();
    }

    /** Returns whether the set has the given type (ST01). */
    public boolean is(Kind kind) {
        return set.header().get(1).equals(kind.set());
    }

    /** Returns the implementation guide, such as {@code 005010X222A1}. */
    public String guide() {
        return set.header().get(3).isEmpty()
                ? group.header().get(8)
                : set.header().get(3);
    }

    /** Returns an interchange, in UTF-8, that has the same headers and control numbers but only the given segments. */
    public byte[] withBody(List<Segment> body) {
        return new Envelope(interchange.delimiters(), interchange.header(), group.header())
                .write(List.of(new Envelope.Content(set.header(), body)))
                .getBytes(StandardCharsets.UTF_8);
    }
}
