package health.countersign.consortium.vault;

import health.countersign.domain.MalformedException;
import health.countersign.domain.StrictObjectReader;
import java.util.Map;

/** The name and version of a key in the transit engine. A fixed version survives a rotation inside the key service. */
public record TransitKey(String name, long version) {
    public TransitKey {
        if (!name.matches("\\w[\\w-]*") || version < 1) {
            throw new MalformedException("/vault", "must have the name of a transit key and a positive version");
        }
    }

    /** Parses the field {@code vault} of a key file. */
    public static TransitKey of(Object tree) {
        return StrictObjectReader.read(tree, fields -> new TransitKey(fields.string("key"), fields.integer("version")));
    }

    public Map<String, Object> tree() {
        return Map.of("key", name, "version", version);
    }
}
