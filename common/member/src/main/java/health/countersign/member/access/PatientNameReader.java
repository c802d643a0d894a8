package health.countersign.member.access;

import health.countersign.domain.CardId;
import health.countersign.store.entry.ResourceRepository;
import java.util.Comparator;

/** Reads the name that identifies a card's patient in lists across patients. */
public record PatientNameReader(ResourceAccessPolicy access) {
    /** Returns the patient's current name, or an empty string if the caller can read none. */
    public String of(CardId card) {
        ResourceRepository resources = new ResourceRepository(access.session());
        return resources.ofCard(card, "Patient").stream()
                .filter(access::allows)
                .flatMap(patient -> resources.tree(patient).path("name").valueStream())
                .min(Comparator.comparing(name -> name.path("use").asText().matches("old|maiden|nickname")))
                .map(name -> name.path("text")
                        .asText((name.at("/given/0").asText() + " "
                                        + name.path("family").asText())
                                .strip()))
                .orElse("");
    }
}
