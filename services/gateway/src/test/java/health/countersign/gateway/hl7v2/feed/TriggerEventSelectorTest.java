package health.countersign.gateway.hl7v2.feed;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.hl7v2.map.TemporaryLocation;
import health.countersign.gateway.write.FhirJsonBuilder;
import org.junit.jupiter.api.Test;

class TriggerEventSelectorTest {
    @Test
    void temporaryLocationIsNotATransfer() {
        ObjectNode inBed = FhirJsonBuilder.object("status", "in-progress");
        inBed.putArray("location").addObject().putObject("location").put("display", "Bed 4");
        ObjectNode away = inBed.deepCopy();
        away.withArrayProperty("location").add(TemporaryLocation.of(FhirJsonBuilder.object("display", "CT")));

        assertThat(TriggerEventSelector.forEncounter(inBed, away)).containsExactly(MessageType.A08);
        assertThat(TriggerEventSelector.location(away).path("display").asText()).isEqualTo("Bed 4");
    }
}
