package health.countersign.app.proof;

import static health.countersign.ledger.LaptopConsortium.BILLING;
import static health.countersign.ledger.LaptopConsortium.CLINIC;
import static health.countersign.ledger.LaptopConsortium.HOSPITAL_A;
import static health.countersign.ledger.LaptopConsortium.HOSPITAL_B;
import static health.countersign.ledger.LaptopConsortium.INSURER;
import static health.countersign.ledger.LaptopConsortium.PHARMACY;
import static health.countersign.ledger.LaptopEpoch.FIRST;
import static health.countersign.ledger.LaptopEpoch.SECOND;

import health.countersign.domain.Amendment;
import health.countersign.domain.Batch;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.CardId;
import health.countersign.domain.EndorsedChange;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.ledger.LaptopConsortium;
import health.countersign.ledger.LaptopEpoch;
import health.countersign.ledger.LaptopLane;
import health.countersign.ledger.Transaction;
import java.util.List;

/** A consortium that gets amended, with one card of the founders that is open. Who forges has all keys. */
final class Town {
    static final LaptopEpoch THIRD = SECOND.next(SECOND.amend()
            .joining(PHARMACY, "medical")
            .without(HOSPITAL_B)
            .renewing(CLINIC)
            .renewing(INSURER, "seal")
            .reaching(PHARMACY)
            .agreed());

    final CardId card = LaptopConsortium.card(1);
    final Header opening = FIRST.opening(card, Parties.ALL, HOSPITAL_A);

    /** Lane 0. */
    final LaptopLane first = new LaptopLane(FIRST, 0);

    /** That of the card. */
    final LaptopLane lane = new LaptopLane(FIRST, 1).add(FIRST.endorsed(opening));

    /** Both lanes enter version 2. */
    Town second() {
        return enter(SECOND.amendment());
    }

    /** Both lanes enter versions 2 and 3. */
    Town third() {
        return second().enter(THIRD.amendment());
    }

    private Town enter(Amendment amendment) {
        first.enter(amendment);
        lane.enter(amendment);
        return this;
    }

    /** With changes in each version, one of which waited through two epochs, and a handover to the new member. */
    Town lived() {
        second().lane.add(addition(SECOND, HOSPITAL_B), addition(SECOND, CLINIC));
        enter(THIRD.amendment());
        Batch waited = lane.batch(THIRD.endorsed(FIRST.addition(card, Parties.ALL, HOSPITAL_A)));
        lane.add(lane.batch(waited.changes(), List.of(THIRD.refusal(opening, CLINIC)), waited.numbers(), null));
        Header handover = THIRD.handover(opening, CLINIC, BILLING, CLINIC, INSURER, PHARMACY);
        Header next = THIRD.addition(card, handover.newParties().orElseThrow(), PHARMACY);
        lane.add(THIRD.endorsed(handover), THIRD.endorsed(next));
        return this;
    }

    /** With the keys of this epoch. */
    EndorsedChange addition(LaptopEpoch epoch, OrganizationId author) {
        return epoch.endorsed(epoch.addition(card, Parties.ALL, author));
    }

    PackFiles pack() {
        PackFiles files = new PackFiles();
        files.put("consortium.json", CanonicalJson.bytes(FIRST.consortium().tree()));
        for (LaptopLane each : List.of(first, lane, new LaptopLane(FIRST, 2), new LaptopLane(FIRST, 3))) {
            files.putLines(
                    "lanes/%d.jsonl".formatted(each.state().lane()),
                    each.transactions().stream().map(Transaction::bytes).toList());
        }
        return files.put("cards/%s.jsonl".formatted(card), new byte[0]).describe();
    }
}
