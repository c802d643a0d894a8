package health.countersign.domain;

import java.util.List;

/**
 * The organizations that may read a restricted change. Such a change is encrypted with a key of its own, the
 * restricted key, which the other readers of its section do not get.
 *
 * @param level the confidentiality level of the change's entries
 * @param members the organizations that get the key, including the author, in ascending order
 * @param key the id of the restricted key
 * @param index the id of the section's index key. A reader outside the audience cannot decrypt the content, and checks
 *     a recovered index key against this id instead.
 */
public record RestrictedAudience(Confidentiality level, List<OrganizationId> members, KeyId key, KeyId index) {

    public RestrictedAudience {
        members = JsonTrees.ascending(members, "members");
    }

    Object tree() {
        return JsonTrees.object(
                "level", level.code(),
                "members", JsonTrees.list(members, OrganizationId::value),
                "key", key.hex(),
                "index", index.hex());
    }

    static RestrictedAudience of(Object tree) {
        return StrictObjectReader.read(
                tree,
                fields -> new RestrictedAudience(
                        fields.value("level", Confidentiality::of),
                        fields.values("members", OrganizationId::new),
                        fields.value("key", KeyId::new),
                        fields.value("index", KeyId::new)));
    }
}
