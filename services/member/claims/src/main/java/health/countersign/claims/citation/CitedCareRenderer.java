package health.countersign.claims.citation;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Citation;
import health.countersign.domain.DisclosableField;
import health.countersign.domain.Header;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FoundReference;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.card.ChangeContentDecryptor;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.submit.Submission;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.RequiredCitationFinder;
import health.countersign.store.ErasureTable;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.proposal.ProposalTable;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders the citations (proofs of care) that a change carries for its claims, so that a payer can verify them. */
public record CitedCareRenderer(LocalMember self, ResourceAccessPolicy access) {
    /**
     * Returns the citations of the claims whose current version is in a change, and that the caller may read. It omits
     * erased care, care that this organization stores but hides from the caller, and all care on a locked card.
     *
     * @return empty if the caller does not know the card, or the card has no such committed change
     */
    public Optional<ObjectNode> render(CardId card, ChangeId change) {
        if (self.visibleParties(access.session(), card).isEmpty()
                || header(change).filter(header -> header.card().equals(card)).isEmpty()) {
            return Optional.empty();
        }
        Map<String, List<FhirReference>> care = billedCare(change);
        Optional<List<Citation>> carried = care.isEmpty() ? Optional.of(List.of()) : citations(change);
        List<Citation> cited = carried.orElse(List.of()).stream()
                .filter(citation -> shownBy(citation, care).findAny().isPresent())
                .toList();
        Map<ChangeId, Optional<CardId>> cards = new HashMap<>();
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        ArrayNode list = body.putArray("care");
        cited.stream()
                .filter(citation -> access.lock(card).isEmpty()
                        && cards.computeIfAbsent(citation.change(), this::cardUnlessErased)
                                .filter(home -> shownBy(citation, care).noneMatch(each -> isHidden(home, each)))
                                .isPresent())
                .forEach(citation -> add(list.addObject(), citation));
        return Optional.of(body.put("incomplete", carried.isEmpty() || list.size() < cited.size()));
    }

    /** Returns the references to care in the readable claims of a change, by the id of their target. */
    private Map<String, List<FhirReference>> billedCare(ChangeId change) {
        ResourceRepository resources = new ResourceRepository(access.session());
        return resources.changedBy(change).stream()
                .filter(entry -> entry.type().equals("Claim") && access.allows(entry))
                .flatMap(claim -> RequiredCitationFinder.requiredBy(resources.tree(claim)))
                .map(FoundReference::reference)
                .distinct()
                .collect(Collectors.groupingBy(FhirReference::id));
    }

    private static Stream<FhirReference> shownBy(Citation citation, Map<String, List<FhirReference>> care) {
        return citation.opened().stream()
                .filter(leaf -> leaf.field() == DisclosableField.ID)
                .map(leaf -> new String(leaf.value().array(), StandardCharsets.UTF_8))
                .flatMap(id -> care.getOrDefault(id, List.of()).stream())
                .filter(reference -> Submission.shows(citation, reference));
    }

    /** A citation has an entry's code and dates, so it must not bypass the caller's scopes or a guardian's limits. */
    private boolean isHidden(CardId card, FhirReference care) {
        return new ResourceRepository(access.session())
                .onCard(card, care.type(), care.id())
                .filter(entry -> !access.allows(entry))
                .isPresent();
    }

    /** Returns empty if this organization has only a redacted form of the change, which has no citations. */
    private Optional<List<Citation>> citations(ChangeId change) {
        return new ProposalTable(access.session())
                .find(change)
                .flatMap(stored -> new ChangeContentDecryptor(self, access.session())
                        .read(stored.header(), stored.ciphertext())
                        .opened())
                .map(opened -> opened.content().citations());
    }

    private Optional<CardId> cardUnlessErased(ChangeId cited) {
        return header(cited)
                .filter(header -> !new ErasureTable(access.session()).cover(header))
                .map(Header::card);
    }

    private Optional<Header> header(ChangeId change) {
        return new CommittedChangeTable(access.session())
                .find(change)
                .map(committed -> committed.evidence().header());
    }

    private void add(ObjectNode node, Citation citation) {
        node.set("citation", FhirJsonCodec.read(CanonicalJson.bytes(citation.tree())));
        if (new ProposalTable(access.session()).proposal(citation.change()).isPresent()) {
            node.put("at", new ResourceRepository(access.session()).arrivalTime(citation.change()));
        }
    }
}
