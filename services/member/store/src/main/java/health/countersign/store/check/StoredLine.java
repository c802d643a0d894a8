package health.countersign.store.check;

import health.countersign.domain.CardId;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A line of a check, with its state at this organization.
 *
 * @param check the check's card
 * @param matchedCard the patient's card that has the payer's response for the line
 * @param lastAssignment the current assignment, or the last one if it has failed
 */
public record StoredLine(
        CardId check,
        CheckLine line,
        Optional<CardId> matchedCard,
        Optional<StoredAssignment> lastAssignment,
        Erasure erasure) {
    /** The stage of a line's erasure. */
    public enum Erasure {
        NONE,
        /** This organization has erased only its own copy of the patient's card. The other parties keep the line. */
        OWN_COPY,
        /** This organization has erased the line, but the committed version of the check still has it. */
        PENDING,
        COMMITTED
    }

    /** The status that the REST API reports. */
    public enum LineStatus {
        MATCHED,
        UNMATCHED,
        ASSIGNED,
        ERASED;

        public String wire() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Returns a line that is neither matched nor assigned. */
    public static StoredLine of(CardId check, CheckLine line) {
        return new StoredLine(
                check,
                line,
                Optional.empty(),
                Optional.empty(),
                line.detail().isPresent() ? Erasure.NONE : Erasure.COMMITTED);
    }

    public int position() {
        return line.position();
    }

    public LineStatus status() {
        if (isErased()) {
            return LineStatus.ERASED;
        }
        if (assignment().isPresent()) {
            return LineStatus.ASSIGNED;
        }
        return matchedCard.isPresent() ? LineStatus.MATCHED : LineStatus.UNMATCHED;
    }

    public boolean isErased() {
        return erasure != Erasure.NONE;
    }

    /** Returns the current assignment. */
    public Optional<StoredAssignment> assignment() {
        return lastAssignment.filter(last -> !last.failed());
    }

    /** Returns the cards of the patients whom the line is known to concern. */
    public Stream<CardId> patientCards() {
        return Stream.concat(
                matchedCard.stream(),
                lastAssignment.flatMap(last -> last.target().card()).stream());
    }

    /** Returns a copy that is matched to a patient's card. */
    public StoredLine matchedTo(CardId card) {
        return new StoredLine(check, line, Optional.of(card), lastAssignment, erasure);
    }

    /** Returns a copy with another assignment. */
    public StoredLine withAssignment(Optional<StoredAssignment> assignment) {
        return new StoredLine(check, line, matchedCard, assignment, erasure);
    }

    /** Returns a copy without patient data, or this line if the state is {@code NONE}. */
    public StoredLine erased(Erasure state) {
        return state == Erasure.NONE
                ? this
                : new StoredLine(check, line.erased(), Optional.empty(), Optional.empty(), state);
    }
}
