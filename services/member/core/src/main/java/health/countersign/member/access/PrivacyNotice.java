package health.countersign.member.access;

import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.member.card.CardRestrictions;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.ledger.RestrictedChangeTable;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A notice that a patient's choice or the end of an access limits what a service has or serves of a card. */
public enum PrivacyNotice {
    EXCLUDED("The patient has excluded this organization, so entries from other organizations are not included,"
            + " except this organization's claims with their responses and payments."),
    OPTED_OUT("The patient has opted out of sharing, so entries from other organizations are not included, except this"
            + " organization's claims with their responses and payments."),
    EMERGENCY_ENDED("The emergency access has ended, so entries from other organizations are not included."),
    ADMISSION_REVOKED("The record was shared with this organization for another patient, so entries from other"
            + " organizations are not included."),
    SHARING_PAUSED(
            "The patient has restricted sharing, so no new clinical entries or claims can be added to the card."),
    ENTRIES_WITHHELD("The record has restricted entries that this organization is not allowed to read.");

    /** A caller who may read none of these types, such as a receptionist, is not told of withheld entries. */
    private static final List<String> CLINICAL_TYPES = List.of(
            "AllergyIntolerance",
            "Condition",
            "DiagnosticReport",
            "DocumentReference",
            "MedicationRequest",
            "MedicationStatement",
            "Observation",
            "Procedure");

    private final String message;

    PrivacyNotice(String message) {
        this.message = message;
    }

    /** Returns the notice about a card's lock, if the card is locked for the caller. */
    public static Optional<PrivacyNotice> ofLock(ResourceAccessPolicy access, CardId card) {
        return access.lock(card).map(cause -> switch (cause) {
            case EXCLUDED -> EXCLUDED;
            case OPTED_OUT -> OPTED_OUT;
            case EMERGENCY_ENDED -> EMERGENCY_ENDED;
            case ADMISSION_REVOKED -> ADMISSION_REVOKED;
        });
    }

    /** Returns a notice if a restriction applies to one of the card's parties. */
    public static Optional<PrivacyNotice> ofPause(ResourceAccessPolicy access, Epoch epoch, CardId card) {
        SqlSession session = access.session();
        CardRestrictions restrictions = CardRestrictions.committed(session, card, access.now());
        return restrictions.all().isEmpty()
                ? Optional.empty()
                : new CardTable(session)
                        .parties(card)
                        .filter(parties -> restrictions.pause(epoch, parties))
                        .map(parties -> SHARING_PAUSED);
    }

    /** Returns a notice if entries of any of these cards are withheld, and the caller may be told. */
    public static Optional<PrivacyNotice> ofWithheld(ResourceAccessPolicy access, Collection<CardId> cards) {
        RestrictedChangeTable restricted = new RestrictedChangeTable(access.session());
        boolean withheld = cards.stream()
                .anyMatch(card -> restricted.hasWithheldEntries(card)
                        && access.lock(card).isEmpty()
                        && readsClinicalData(access, card));
        return withheld && access.announcesWithheldEntries() ? Optional.of(ENTRIES_WITHHELD) : Optional.empty();
    }

    /** Returns whether the caller may read any clinical entries of a card. */
    public static boolean readsClinicalData(ResourceAccessPolicy access, CardId card) {
        return CLINICAL_TYPES.stream().anyMatch(type -> access.allows(type, card));
    }

    /** Returns the code of the flag in the REST API and of the warning in the FHIR API. */
    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String message() {
        return message;
    }
}
