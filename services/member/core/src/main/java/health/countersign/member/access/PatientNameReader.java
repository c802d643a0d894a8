package health.countersign.member.access;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.chart.reading.PreferredName;
import health.countersign.domain.CardId;
import health.countersign.store.entry.ResourceRepository;
import java.util.List;

/** Reads the name that identifies a card's patient in lists across patients. */
public record PatientNameReader(ResourceAccessPolicy access) {
    /** Returns the patient's preferred name, or an empty string if the caller can read none. */
    public String of(CardId card) {
        ResourceRepository resources = new ResourceRepository(access.session());
        List<JsonNode> names = resources.ofCard(card, "Patient").stream()
                .filter(access::allows)
                .flatMap(patient -> resources.tree(patient).path("name").valueStream())
                .toList();
        return preferredAmong(names);
    }

    /** Formats a person's preferred HumanName. Returns an empty string if the person has no name. */
    public String preferredAmong(List<JsonNode> names) {
        return PreferredName.among(names, access.now())
                .map(name -> name.path("text")
                        .asText((name.at("/given/0").asText() + " "
                                        + name.path("family").asText())
                                .strip()))
                .orElse("");
    }
}
