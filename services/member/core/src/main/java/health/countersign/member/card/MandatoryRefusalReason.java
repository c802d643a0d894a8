package health.countersign.member.card;

import health.countersign.domain.ReviewFinding;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** Reasons for which every organization refuses a change, regardless of its own review rules. */
public enum MandatoryRefusalReason {
    CONSORTIUM_CHANGED("The change was created under a version of the consortium document that is not in force."),
    POLICY_OTHER("The approval policy stated in the change differs from the policy in force for its section."),
    AUTHOR_NOT_ENTITLED("The author is not allowed to write this section, or is not a party to the card."),
    POLICY_UNSATISFIABLE(
            "The card's parties cannot approve changes to this section. Either they are unable to satisfy its"
                    + " approval policy, or a change could be approved entirely by organizations that cannot read"
                    + " it."),
    PARTIES_DIFFER("The parties listed in the change differ from the card's parties."),
    HANDOVER_UNFIT("The card's parties cannot be changed as requested. Either a new party is not a consortium"
            + " member, or the new parties could not approve further changes to the card."),
    RESCUE_UNNEEDED("The change adds a substitute to the card, but a party that approves its changes is available."),
    APPROVERS_SILENT("The parties that must approve the new card are unavailable. Its author proposes the card again"
            + " with a substitute."),
    FORM_NOT_AGREED("The change uses a protocol feature that the consortium has not enabled."),
    DIRECTORY_MISUSED(
            "The change puts patient data into a provider directory, erases a directory, or hides it from a member."),
    CHECK_INVALID("The change does not store a valid check, alters a check other than by erasing patients, or assigns"
            + " a line that cannot be assigned."),
    CONSENT_MISSING(
            "An organization that is not a party to the card could read the change, but no Consent permits this."),
    RESTRICTION_VIOLATED("The change contradicts a restriction that the patient has placed on sharing the card."),
    RESTRICTIONS_DIFFER("The restrictions in the change's header do not match the Consents that the change writes."),
    LABEL_DIFFERS(
            "The confidentiality level in the change's header does not match the security labels of its entries."),
    RESTRICTED_ENTRY_FOREIGN("The change restricts another organization's entry, or updates another organization's"
            + " restricted entry."),
    AUDIENCE_UNFIT("The change withholds a claim from an organization that must review it, or shares it with one"
            + " that has no access to the card."),
    EVIDENCE_MISSING("A prior authorization request is not in one atomic group with valid evidence that only its author"
            + " and its payer can read."),
    ROLE_EXCEEDED("The author's role does not allow it to write this entry, or another organization wrote the entry."),
    CLAIM_FOREIGN(
            "Only a claim's provider and that provider's billing offices can change or replace the claim, or record"
                    + " the patient's money on it. Only the payer writes its own responses and payments."),
    COVERAGE_FOREIGN("Only the payor of a Coverage can confirm or change it."),
    SECTION_ERASED("The card has been erased, or the change was written before its section was erased."),
    MUST_KEEP("The data cannot be erased yet, because the refusing organization must retain it."
            + " The 'pointer' field gives the retention date."),
    CARD_NOT_OPEN("The card does not exist yet, and the change does not create it."),
    CARD_ALREADY_OPEN("The change tries to create a card that already exists."),
    SECTION_WITHOUT_KEYS("The section has no encryption keys yet, and the change does not provide them."),
    DEADLINE_TOO_FAR("The change's deadline is more than 30 days in the future."),
    DEADLINE_PASSED("The change's deadline had already passed when it was appended to the event log."),
    UNKNOWN_REQUIREMENT("The change depends on another change that had not been submitted before it."),
    REQUIREMENT_REJECTED("The change depends on another change that was rejected or has expired."),
    STALE_BASE("The change is based on an outdated version of an entry or other data that it modifies."),
    UNKNOWN_BASE("The change is based on an unknown version of an entry or other data that it modifies."),
    KEY_UNUSABLE("The section keys that the change provides are unusable."),
    CONTENT_UNREADABLE(
            "The change's content is malformed, or cannot be decrypted with the key that the change specifies."),
    COMMITMENT_DIFFERS("The change's content does not match the content hash in its header."),
    TOUCHES_DIFFER("The list of modified items in the change's header does not match the change's content."),
    SECTION_OTHER("An entry belongs in a different section than the one that the change writes."),
    TYPE_UNSUPPORTED("The entry's resource type is not supported in any section."),
    CITATION_FALSE("A citation (proof of an entry in an earlier change) does not match that change, or refers to"
            + " another card."),
    CITATION_UNCONFIRMED(
            "The change cites an entry from an uncommitted change without declaring a dependency on that change."),
    ATTACHMENT_UNREADABLE(
            "An attachment file cannot be decrypted, or does not have the size and hash that its entry states."),
    ATTACHMENT_NOT_KEPT("The reviewing organization has no storage configured for attachment files."),
    REVIEW_FAILED("The review failed with an internal error, so the change is refused as a precaution.");

    private final String code = name().toLowerCase(Locale.ROOT).replace('_', '-');
    private final String description;

    MandatoryRefusalReason(String description) {
        this.description = description;
    }

    public ReviewFinding finding() {
        return ReviewFinding.of(code);
    }

    public ReviewFinding at(String pointer) {
        return new ReviewFinding(code, pointer);
    }

    /** Returns the description of each reason, keyed by its code. */
    public static Map<String, String> catalog() {
        Map<String, String> catalog = new LinkedHashMap<>();
        for (MandatoryRefusalReason reason : values()) {
            catalog.put(reason.code, reason.description);
        }
        return catalog;
    }
}
