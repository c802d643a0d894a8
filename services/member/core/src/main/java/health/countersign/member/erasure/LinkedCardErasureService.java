package health.countersign.member.erasure;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Header;
import health.countersign.domain.Section;
import health.countersign.domain.TouchKey;
import health.countersign.member.identity.LocalMember;
import health.countersign.platform.http.ProblemException;
import health.countersign.store.ErasureTable;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.proposal.ProposalOutbox.OutboxRecord;
import health.countersign.store.proposal.ProposalState;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.StoredProposal;
import health.countersign.store.proposal.TouchVersionTable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Extends an erasure to all linked cards of a patient, and reports the progress for each card. Each card gets its own
 * proposal. An erasure must be approved by the organizations that hold the card's data, and these can differ from card
 * to card.
 */
public record LinkedCardErasureService(LocalMember self, SqlSession session) {
    private static final String NOTHING_TO_ERASE = "nothing-to-erase";

    /**
     * The signed erasure proposals that result from one erasure request.
     *
     * @param erasures one proposal per card. The card named in the request comes first, unless it has nothing to erase.
     * @param report extra JSON fields for the response: {@code linked} shows the progress of the erasure on the
     *     patient's other cards, and {@code flags} warns that the patient may have further cards
     */
    public record ErasureProposals(List<OutboxRecord> erasures, ObjectNode report) {}

    /**
     * Signs and stores an erasure for a card, and for each linked card that this organization may erase.
     *
     * @param section {@link Section#IDENTITY} for the whole card
     * @throws ProblemException if the requested card cannot be erased, or no card has anything to erase
     */
    public ErasureProposals propose(CardId card, Section section, Instant now) {
        ErasureCardSet scope = ErasureCardSet.of(session, card, section);
        List<CardId> cards = Stream.concat(Stream.of(card), scope.cards().stream())
                .distinct()
                .toList();
        ErasureProposalAndResponseSigner signer = new ErasureProposalAndResponseSigner(self, session);
        List<OutboxRecord> erasures = new ArrayList<>();
        Map<CardId, ProblemException> failures = new HashMap<>();
        for (CardId each : cards) {
            try {
                erasures.add(
                        cards.size() == 1
                                ? signer.propose(each, section, now)
                                : signer.proposeOnce(each, section, now));
            } catch (ProblemException failure) {
                failures.put(each, failure);
            }
        }
        ProblemException own = failures.get(card);
        if (own != null && (erasures.isEmpty() || !own.problem().code().equals(NOTHING_TO_ERASE))) {
            throw own;
        }
        Header first = new ProposalTable(session)
                .find(erasures.get(0).change())
                .orElseThrow()
                .header();
        return new ErasureProposals(erasures, report(first, failures));
    }

    /**
     * Returns the JSON fields that describe the patient's other cards in the status report of an erasure. A field is
     * omitted if it would be empty.
     *
     * <ul>
     *   <li>{@code linked}: the progress of the erasure on each linked card
     *   <li>{@code flags}: warnings that the patient may have further cards
     * </ul>
     */
    public ObjectNode report(Header erasure) {
        return report(erasure, Map.of());
    }

    private ObjectNode report(Header erasure, Map<CardId, ProblemException> failures) {
        ErasureCardSet scope = ErasureCardSet.of(session, erasure.card(), erasure.section());
        ObjectNode report = JsonNodeFactory.instance.objectNode();
        for (CardId card : scope.cards()) {
            if (!card.equals(erasure.card())) {
                ObjectNode linked =
                        report.withArrayProperty("linked").addObject().put("card", card.value());
                describe(linked, card, erasure);
                Optional.ofNullable(failures.get(card))
                        .ifPresent(failure ->
                                linked.put("detail", failure.problem().detail()));
            }
        }
        if (!scope.warnings().isEmpty()) {
            ArrayNode flags = report.putArray("flags");
            scope.warnings().forEach(flags::add);
        }
        return report;
    }

    private void describe(ObjectNode linked, CardId card, Header erasure) {
        Optional<StoredProposal> counterpart = counterpart(card, erasure);
        if (counterpart.isPresent()) {
            boolean committed = counterpart.get().state() == ProposalState.COMMITTED;
            linked.put("state", committed ? "erased" : "proposed")
                    .put("change", counterpart.get().change().hex());
        } else {
            boolean written = new ErasureApplier(self, session).wasWritten(card, erasure.section());
            linked.put("state", written ? "not-erased" : NOTHING_TO_ERASE);
        }
    }

    /**
     * Finds the counterpart of {@code erasure} on {@code card}, which is another card of the same patient. The
     * counterpart is an erasure of either the whole card or the same section. An older, committed erasure of that
     * section does not count, because new data may have been written to the section since then.
     */
    private Optional<StoredProposal> counterpart(CardId card, Header erasure) {
        ProposalTable proposals = new ProposalTable(session);
        return new ErasureTable(session)
                .of(card).stream()
                        .filter(ErasureTable.LatestErasure::wholeCard)
                        .findFirst()
                        .flatMap(whole -> proposals.find(whole.change()))
                        .or(() -> latest(card, TouchKey.erasure(erasure.section()))
                                .flatMap(proposals::find)
                                .filter(found -> found.state() != ProposalState.COMMITTED
                                        || !found.header().deadline().isBefore(erasure.deadline())));
    }

    private Optional<ChangeId> latest(CardId card, String key) {
        return new TouchVersionTable(session).latest(card, TouchKey.structural(card, key));
    }
}
