package health.countersign.lab.attack;

import health.countersign.client.Change;
import health.countersign.domain.Base64Url;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;

/**
 * A simulated attack that submits a claim for a visit that never happened. A claim needs proof that its visit was
 * committed. The attacker forges that proof by altering the proof of a real visit.
 */
final class PhantomClaimAttack extends Attack {
    PhantomClaimAttack() {
        super(
                "a claim for care that never happened",
                "a claim bills a fictitious visit, and its proof of that visit is an altered copy of a"
                        + " real visit's proof",
                "the claim is refused because the visit that it bills was never committed");
    }

    @Override
    Result run(AttackToolkit context) throws Exception {
        TargetCard victim = context.victim();
        String visit = FhirSamples.id();
        Change claim = Change.of("billing")
                .entry(FhirSamples.claim(FhirSamples.id(), victim.patient(), visit))
                .citation(withId(victim.visitCitation(), visit));
        return context.expectFailure(context.clients()
                .submit(context.roles().billing(), victim.card().value(), claim));
    }

    /**
     * Returns a copy of a citation (proof that an entry was committed) with the entry's id replaced. The hashes are
     * unchanged, so the proof becomes invalid.
     */
    private static Buffer withId(Buffer citation, String id) {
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
