package health.countersign.notification;

import health.countersign.domain.BatchCheck;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Consortium;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.EndorsedChange;
import health.countersign.domain.Epoch;
import health.countersign.domain.Event;
import health.countersign.domain.Event.ApprovalGiven;
import health.countersign.domain.Event.ApprovalRefused;
import health.countersign.domain.Event.BatchDrafted;
import health.countersign.domain.Event.BatchSealed;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.MalformedException;
import health.countersign.domain.Proposal;
import health.countersign.domain.Seal;
import health.countersign.domain.SignatureVerifier;
import health.countersign.ledger.Draft;
import health.countersign.ledger.LaneTransactions;
import health.countersign.platform.log.LanePoll;
import health.countersign.platform.log.Recorded;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells genuine events from others: signed by the organization that they name, in the topic and the lane where they
 * belong. Whoever can write to the log can write anything there; what is not genuine is not told. Checking signatures
 * takes its time: not for event loops.
 */
final class Authenticity {
    private static final Logger LOG = LoggerFactory.getLogger(Authenticity.class);

    private final Consortium consortium;
    private final ConsortiumDocument document;
    private final LaneTransactions transactions;
    private final SignatureVerifier verifier;
    private final BatchCheck check;

    Authenticity(Consortium consortium, SignatureVerifier verifier) {
        this.consortium = consortium;
        this.document = consortium.document();
        this.transactions = new LaneTransactions(document);
        this.verifier = verifier;
        this.check = new BatchCheck(Epoch.first(document), verifier);
    }

    /** The genuine facts of a poll, in order. */
    List<Fact> facts(LanePoll poll) {
        List<Fact> facts = new ArrayList<>();
        for (Recorded recorded : poll.records()) {
            List<Event> events = recorded.events();
            for (int i = 0; i < events.size(); i++) {
                Place place =
                        new Place(poll.topic(), poll.lane(), recorded.position().offset(), i * Place.WIDTH);
                fact(place, recorded, events.get(i)).ifPresent(facts::add);
            }
        }
        return facts;
    }

    private Optional<Fact> fact(Place place, Recorded recorded, Event event) {
        if (!place.topic().takes(event)) {
            return Optional.empty();
        }
        if (!genuine(event, place.lane())) {
            LOG.atWarn()
                    .addKeyValue("position", recorded.position())
                    .addKeyValue("event", event.getClass().getSimpleName())
                    .log("ignored an event with an invalid signature or on the wrong lane");
            return Optional.empty();
        }
        return Optional.of(new Fact(place, recorded.appendTime(), event, batched(event, place)));
    }

    private boolean genuine(Event event, int lane) {
        if (event instanceof ProposalSubmitted submitted) {
            Proposal proposal = submitted.proposal();
            return proposal.header().card().lane(document.lanes()) == lane && check.authored(proposal);
        } else if (event instanceof ApprovalGiven given) {
            return check.signed(given.approval());
        } else if (event instanceof ApprovalRefused refused) {
            return check.signed(refused.refusal());
        } else if (event instanceof BatchSealed sealed) {
            return sealed(sealed.seal());
        }
        return true;
    }

    private boolean sealed(Seal seal) {
        return document.organization(seal.organization())
                .map(member -> verifier.verifies(
                        member.keys().seal(), seal.batch().message().bytes(), seal.signature()))
                .orElse(false);
    }

    private List<ChangeId> batched(Event event, Place place) {
        return event instanceof BatchDrafted drafted ? changes(drafted, place) : List.of();
    }

    /** A draft that is not what its position says tells of no change; members object to it. */
    private List<ChangeId> changes(BatchDrafted drafted, Place place) {
        try {
            Draft draft = transactions.read(consortium, place.lane(), drafted.transaction());
            if (draft.position().equals(drafted.batch())) {
                return draft.batch().changes().stream().map(EndorsedChange::id).toList();
            }
        } catch (MalformedException e) {
            LOG.atDebug().setCause(e).log("cannot read a drafted batch");
        }
        LOG.atWarn()
                .addKeyValue("lane", place.lane())
                .addKeyValue("offset", place.offset())
                .log("ignored a drafted batch that does not match its position");
        return List.of();
    }
}
