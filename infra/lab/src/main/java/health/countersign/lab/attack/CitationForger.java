package health.countersign.lab.attack;

import health.countersign.domain.Base64Url;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;

/** Forges a citation, which is the proof that an entry was committed. */
public final class CitationForger {
    private CitationForger() {}

    /**
     * Returns a copy of a citation with the entry's id replaced. The hashes are unchanged, so the proof becomes
     * invalid.
     */
    public static Buffer withId(Buffer citation, String id) {
        JsonObject tree = new JsonObject(citation);
        JsonArray opened = tree.getJsonArray("opened");
        for (int i = 0; i < opened.size(); i++) {
            JsonObject leaf = opened.getJsonObject(i);
            if (leaf.getString("field").equals("id")) {
                leaf.put("value", Base64Url.encode(id.getBytes(StandardCharsets.UTF_8)));
            }
        }
        return tree.toBuffer();
    }
}
