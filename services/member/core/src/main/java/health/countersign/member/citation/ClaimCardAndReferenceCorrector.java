package health.countersign.member.citation;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.Citation;
import health.countersign.domain.DisclosableField;
import health.countersign.fhir.JsonEditor;
import health.countersign.fhir.value.FoundReference;
import health.countersign.member.submit.Submission;
import health.countersign.platform.http.ProblemException;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.ledger.CommittedChangeTable;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Corrects the card and the resource ids in a submitted claim.
 *
 * <p>A patient can have several linked cards. An organization without access to medical data does not know which of
 * them records the care that it bills for, or which resource ids that card uses. However, the claim carries proofs that
 * the care was recorded. This class takes the correct card and ids from those proofs.
 */
record ClaimCardAndReferenceCorrector(SqlSession session) {
    private static final String PATIENT = "Patient";

    /**
     * Returns a copy of the submission that targets the card on which the billed care is recorded. The FHIR references
     * in the claims are rewritten to use that card's resource ids.
     */
    Submission complete(Submission claims) {
        CardId card = card(claims);
        Map<String, String> references = new HashMap<>();
        claims.citations().forEach(citation -> mapReferences(card, citation, references));
        if (!card.equals(claims.card())) {
            String patient = new LinkedCardFinder(session)
                    .patient(card)
                    .map(CurrentResourceVersion::id)
                    .orElseThrow();
            claims.resources()
                    .forEach(claim ->
                            references.put(claim.at("/patient/reference").asText(), PATIENT + "/" + patient));
        }
        List<Content.Entry> entries = claims.entries().stream()
                .map(entry -> rewriteReferences(entry, references))
                .toList();
        return new Submission(
                card,
                claims.opens(),
                claims.section(),
                claims.reason(),
                entries,
                entries.stream().map(Content.Entry::resource).toList(),
                claims.facts(),
                claims.care(),
                claims.bases(),
                claims.requires(),
                claims.deadline(),
                claims.handover());
    }

    private CardId card(Submission claims) {
        Set<CardId> all = new LinkedCardFinder(session).of(claims.card());
        Set<CardId> cited = claims.citations().stream()
                .flatMap(citation -> all.stream()
                        .filter(card -> new CommittedChangeTable(session).isCommitted(citation.change(), card)))
                .collect(Collectors.toCollection(HashSet::new));
        if (cited.size() > 1
                || (!claims.bases().isEmpty() && !Set.of(claims.card()).containsAll(cited))) {
            throw new ProblemException(
                    409,
                    "care-on-two-cards",
                    "Billed care spans two cards",
                    "The billed care is recorded on two different cards of the patient."
                            + " Submit a separate claim for each card.");
        }
        return cited.stream().findFirst().orElse(claims.card());
    }

    /**
     * Adds an id mapping to {@code references} for each resource in a citation (the proof of billed care that is
     * attached to a claim). Each mapping leads from the resource's consortium-wide id to its id on the card. The key is
     * {@code Type/consortiumWideId}, and the value is {@code Type/idOnCard}.
     */
    private static void mapReferences(CardId card, Citation citation, Map<String, String> references) {
        citation.opened().stream().map(Citation.Leaf::entry).distinct().forEach(entry -> {
            String type = citation.value(entry, DisclosableField.TYPE).orElse("");
            String id = citation.value(entry, DisclosableField.ID).orElse("");
            references.put(type + "/" + FhirIdAndSearchIndex.globalId(card, type, id), type + "/" + id);
        });
    }

    private static Content.Entry rewriteReferences(Content.Entry entry, Map<String, String> references) {
        JsonNode resource = entry.resource();
        JsonEditor edits = new JsonEditor();
        FoundReference.in(resource).forEach(found -> {
            String pointer = found.pointer() + "/reference";
            String other =
                    references.get(resource.at(JsonPointer.compile(pointer)).asText());
            if (other != null) {
                edits.replace(pointer, other);
            }
        });
        return edits.isEmpty()
                ? entry
                : new Content.Entry(
                        entry.type(),
                        entry.id(),
                        Bytes.of(edits.apply(entry.body().array())));
    }
}
