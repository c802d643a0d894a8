package health.countersign.store.engine;

import health.countersign.domain.CanonicalJson;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.json.JsonLimits;
import health.countersign.json.StrictJson;
import java.util.List;
import java.util.Optional;

/** Converts between JSON trees and database column values. The columns store canonical JSON. */
public final class JsonColumnCodec {
    private static final JsonLimits LIMITS = JsonLimits.ofBytes(8_000_000);

    private JsonColumnCodec() {}

    public static byte[] bytes(Object tree) {
        return CanonicalJson.bytes(tree);
    }

    public static Object read(byte[] bytes) {
        return StrictJson.read(bytes, LIMITS);
    }

    public static byte[] bytes(Parties parties) {
        return bytes(parties.listed()
                .map(list -> list.stream().map(OrganizationId::value).toList())
                .orElse(null));
    }

    public static Parties parties(byte[] bytes) {
        return new Parties(Optional.ofNullable((List<?>) read(bytes))
                .map(list ->
                        list.stream().map(id -> new OrganizationId((String) id)).toList()));
    }
}
