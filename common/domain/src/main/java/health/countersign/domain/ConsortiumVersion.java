package health.countersign.domain;

import java.util.List;

/** Identifies a version of a consortium document. Versions start at 1. */
public record ConsortiumVersion(String id, long version) {
    public ConsortiumVersion {
        new OrganizationId(id);
        if (version < 1) {
            throw new IllegalArgumentException("a consortium version must be at least 1");
        }
    }

    List<Object> tree() {
        return List.of(id, version);
    }

    static ConsortiumVersion of(Object tree) {
        List<?> pair = JsonTrees.tuple(tree, 2);
        return new ConsortiumVersion((String) pair.get(0), (Long) pair.get(1));
    }
}
