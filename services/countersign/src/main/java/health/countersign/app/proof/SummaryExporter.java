package health.countersign.app.proof;

import health.countersign.domain.CardId;
import health.countersign.platform.http.ProblemException;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;

/** Adds a patient's International Patient Summary to a pack, after the contents of the patient's cards. */
public final class SummaryExporter {
    private final ContentFetcher service;
    private final SignedEntryIndex exported = new SignedEntryIndex();

    public SummaryExporter(ContentFetcher service) {
        this.service = service;
    }

    /** Registers the exported contents of a card, in ledger order. */
    public void addCard(CardId card, List<DisclosedContent> contents) {
        contents.forEach(content -> exported.add(card, content));
    }

    /**
     * Fetches the summary of a card's patient. It has restricted entries only if the pack has their content.
     *
     * @throws ProblemException if the card has no Patient, or if the service refuses the request
     */
    public byte[] fetch(CardId card) {
        SignedEntry patient = exported.patients().stream()
                .filter(each -> each.card().equals(card))
                .findFirst()
                .orElseThrow(() -> new ProblemException(
                        404,
                        "not-found",
                        "Not found",
                        "Card %s has no Patient, so it has no summary.".formatted(card)));
        return service.get("/fhir/Patient/%s/$summary?restricted=%s"
                        .formatted(patient.globalId(), service.includesRestricted()))
                .body()
                .getBytes();
    }

    /**
     * Writes the summary to the pack, and returns the number of its signed entries. Writes nothing and returns empty if
     * the summary has a version that is not the latest exported one, because such a pack would fail verification.
     */
    public OptionalLong addTo(PackWriter pack, byte[] summary) throws IOException {
        List<BundleEntry> entries = BundleEntry.parseAll(summary, exported).stream()
                .skip(1)
                .filter(entry -> !entry.type().equals("Provenance") && !entry.isMember())
                .toList();
        if (entries.isEmpty()
                || !entries.stream()
                        .allMatch(entry ->
                                entry.source().filter(exported::isLatest).isPresent())) {
            return OptionalLong.empty();
        }
        pack.addSummary(summary);
        return OptionalLong.of(entries.size());
    }
}
