package health.countersign.app.proof;

import static health.countersign.ledger.LedgerConsortiumFixture.BILLING;
import static health.countersign.ledger.LedgerConsortiumFixture.CLINIC;
import static health.countersign.ledger.LedgerConsortiumFixture.HOSPITAL_A;
import static health.countersign.ledger.LedgerConsortiumFixture.HOSPITAL_B;
import static health.countersign.ledger.LedgerConsortiumFixture.INSURER;
import static health.countersign.ledger.LedgerConsortiumFixture.PHARMACY;
import static health.countersign.ledger.TestEpoch.FIRST;
import static health.countersign.ledger.TestEpoch.SECOND;

import health.countersign.domain.Amendment;
import health.countersign.domain.Batch;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.CardId;
import health.countersign.domain.EndorsedChange;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.ledger.LedgerConsortiumFixture;
import health.countersign.ledger.RestrictedLaneFixture;
import health.countersign.ledger.TestEpoch;
import health.countersign.ledger.TestLaneBuilder;
import health.countersign.ledger.Transaction;
import java.util.List;

/**
 * A test consortium whose members and keys change over time. It has one card, shared by the founding members. The
 * fixture exposes all private keys, so that tests can forge data.
 */
final class AmendedConsortiumFixture {
    static final TestEpoch THIRD = SECOND.next(SECOND.amend()
            .joining(PHARMACY, "medical")
            .without(HOSPITAL_B)
            .rotatingKeys(CLINIC)
            .rotatingKeys(INSURER, "seal")
            .withContact(PHARMACY)
            .agreed());

    final CardId card = LedgerConsortiumFixture.card(1);
    final Header opening = FIRST.opening(card, Parties.ALL, HOSPITAL_A);

    final RestrictedLaneFixture restrictions = new RestrictedLaneFixture(card);

    /** The builder for the transactions of lane 0. */
    final TestLaneBuilder first = new TestLaneBuilder(FIRST, 0);

    /** Lane 1, which contains the test card's changes. */
    final TestLaneBuilder lane = new TestLaneBuilder(FIRST, 1).add(FIRST.endorsed(opening));

    /** Advances both lanes to consortium version 2. */
    AmendedConsortiumFixture enterSecond() {
        return enter(SECOND.amendment());
    }

    /** Advances both lanes through consortium version 2 to version 3. */
    AmendedConsortiumFixture enterThird() {
        return enterSecond().enter(THIRD.amendment());
    }

    private AmendedConsortiumFixture enter(Amendment amendment) {
        first.enter(amendment);
        lane.enter(amendment);
        return this;
    }

    /**
     * Builds a test history that spans three versions of the consortium document. One change to the test card is
     * proposed under version 1 and committed under version 3. Another change makes a new member a party of the card.
     */
    AmendedConsortiumFixture withHistory() {
        enterSecond().lane.add(addition(SECOND, HOSPITAL_B), addition(SECOND, CLINIC));
        enter(THIRD.amendment());
        Batch delayed = lane.batch(THIRD.endorsed(FIRST.addition(card, Parties.ALL, HOSPITAL_A)));
        lane.add(lane.batch(delayed.changes(), List.of(THIRD.refusal(opening, CLINIC)), delayed.numbers(), null));
        Header handover = THIRD.handover(opening, CLINIC, BILLING, CLINIC, INSURER, PHARMACY);
        Header next = THIRD.addition(card, handover.newParties().orElseThrow(), PHARMACY);
        lane.add(THIRD.endorsed(handover), THIRD.endorsed(next));
        return this;
    }

    /**
     * Returns an approved change that adds data to the test card. The approvals are signed with the keys of the given
     * epoch.
     */
    EndorsedChange addition(TestEpoch epoch, OrganizationId author) {
        return epoch.endorsed(epoch.addition(card, Parties.ALL, author));
    }

    InMemoryPackEditor pack() {
        InMemoryPackEditor files = new InMemoryPackEditor();
        files.put("consortium.json", CanonicalJson.bytes(FIRST.consortium().tree()));
        for (TestLaneBuilder each :
                List.of(first, lane, new TestLaneBuilder(FIRST, 2), new TestLaneBuilder(FIRST, 3))) {
            files.putLines(
                    "lanes/%d.jsonl".formatted(each.state().lane()),
                    each.transactions().stream().map(Transaction::bytes).toList());
        }
        return files.put("cards/%s.jsonl".formatted(card), new byte[0]).describe();
    }
}
