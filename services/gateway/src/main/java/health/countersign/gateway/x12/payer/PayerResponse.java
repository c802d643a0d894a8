package health.countersign.gateway.x12.payer;

import health.countersign.gateway.x12.syntax.Segment;
import health.countersign.gateway.x12.syntax.Transaction;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** A payer's response to one claim: its part of an 835 or of a 277CA. */
sealed interface PayerResponse permits RemittedClaim, AcknowledgedClaim {
    Transaction transaction();

    /** Returns the claim number (CLM01). It is empty if the payer has rejected a whole 837. */
    String number();

    /** Returns the payer's own number for the claim, or an empty string. */
    String controlNumber();

    /** Returns the patient's NM1 segment. */
    Segment patientName();

    /** Returns the NPIs of which one must be the claim's billing provider. It is empty if the payer states none. */
    Set<String> providers();

    /** Returns the id of the ClaimResponse. It depends only on the content, not on the file or the delimiters. */
    UUID id();

    /** Returns the segments of a valid transaction set that has only this response. */
    List<Segment> body();

    /** Returns the values by which staff can look up the message, starting with the claim number. */
    Stream<String> searchKeys();

    /** Throws an {@link X12Exception} for the first missing or invalid value. */
    void validate();
}
