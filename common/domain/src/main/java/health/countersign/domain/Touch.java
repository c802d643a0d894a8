package health.countersign.domain;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * One item that a change modifies, such as a FHIR resource.
 *
 * @param key the item's opaque identifier
 * @param base the id of the change that wrote the version being replaced; empty for a new item
 */
public record Touch(TouchKey key, Optional<ChangeId> base) {
    List<Object> tree() {
        return Arrays.asList(key.hex(), base.map(ChangeId::hex).orElse(null));
    }

    static Touch of(Object tree) {
        List<?> pair = JsonTrees.tuple(tree, 2);
        return new Touch(
                new TouchKey((String) pair.get(0)),
                Optional.ofNullable((String) pair.get(1)).map(ChangeId::new));
    }
}
