package health.countersign.accounts.account;

import health.countersign.accounts.claim.Payer;
import java.util.stream.Stream;

/**
 * A party that can owe a part of an account, or have a credit in it.
 *
 * @param id the payer's id, or else its name; empty for the other kinds
 * @param name the payer's name; empty for the other kinds
 */
public record Debtor(Kind kind, String id, String name) {
    public static final Debtor PATIENT = new Debtor(Kind.PATIENT, "", "");
    public static final Debtor UNIDENTIFIED = new Debtor(Kind.UNIDENTIFIED, "", "");

    /** The role of a debtor. */
    public enum Kind {
        PAYER,
        PATIENT,
        /** The sender of a payment that names no payer, and that exceeds the patient's share. */
        UNIDENTIFIED
    }

    /** Returns the debtor for a payer. A claim can also name its payer only by a reference or by its coverage. */
    static Debtor of(Payer payer) {
        if (payer.isPatient()) {
            return PATIENT;
        }
        String name = payer.name().isEmpty()
                ? payer.insurance().at("/coverage/display").asText()
                : payer.name();
        if (!payer.key().isEmpty()) {
            return new Debtor(Kind.PAYER, payer.key(), name);
        }
        String id = Stream.of(
                        payer.reference().path("reference").asText(),
                        name,
                        payer.insurance().at("/coverage/reference").asText())
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
        return new Debtor(Kind.PAYER, id, name);
    }
}
