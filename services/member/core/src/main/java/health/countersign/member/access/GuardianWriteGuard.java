package health.countersign.member.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.OrganizationId;
import health.countersign.member.card.ConsentCopyOrigin;
import health.countersign.platform.http.ProblemException;
import health.countersign.rules.resource.GuardianConsent;
import health.countersign.rules.resource.GuardianRestrictionMark;
import health.countersign.rules.resource.PermittingConsent;
import health.countersign.rules.resource.RestrictingConsent;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.EntryTable.EntryVersion;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps a guardian from ending, changing or bypassing a restriction that the patient has recorded. Every denial without
 * a {@link GuardianRestrictionMark} counts as the patient's, because staff may have recorded it on her behalf.
 */
public final class GuardianWriteGuard {
    /** The elements of a Patient that play no part in linking cards. */
    private static final List<String> CONTACT_ELEMENTS = List.of(
            "meta", "text", "telecom", "address", "contact", "communication", "maritalStatus", "generalPractitioner");

    private final ResourceAccessPolicy access;
    private final ResourceRepository resources;

    /** A committed or proposed version of a Consent. */
    private record StoredConsent(CardId card, EntryVersion version, JsonNode tree) {
        boolean is(CardId otherCard, String otherId) {
            return card.equals(otherCard) && version.id().equals(otherId);
        }

        boolean isOriginalOf(CardId copyCard, String copyId) {
            return new ConsentCopyOrigin(card, version.id(), version.change())
                    .idOn(copyCard)
                    .equals(copyId);
        }

        /** Returns whether the other version belongs to this Consent, to its original or to one of its copies. */
        boolean isSynchronizedWith(StoredConsent other) {
            return is(other.card, other.version.id())
                    || isOriginalOf(other.card, other.version.id())
                    || other.isOriginalOf(card, version.id());
        }
    }

    /** Creates the guard for one request of a guardian. */
    public GuardianWriteGuard(ResourceAccessPolicy access) {
        this.access = access;
        this.resources = new ResourceRepository(access.session());
    }

    /**
     * Checks a write.
     *
     * @param resource the resource as it would be stored, with its id on the card
     * @throws ProblemException with status 403 or 409 if the write would weaken one of the patient's restrictions
     */
    public void require(CardId card, JsonNode resource) {
        String type = resource.path("resourceType").asText();
        if (type.equals(PermittingConsent.TYPE)) {
            if (GuardianRestrictionMark.isDenial(resource)
                    && resource.findValuesAsText("system").contains(GuardianConsent.SYSTEM)) {
                throw access.forbiddenForGuardian(
                        "Only the patient or the staff can deny a guardian access to the record.");
            }
            List<StoredConsent> consents = consents(card);
            requireOwnConsent(card, resource.path("id").asText(), consents);
            requireNoRestrictedReader(resource, patientsRestrictions(consents));
        } else if (type.equals("Patient")
                && changesIdentity(card, resource)
                && !patientsRestrictions(consents(card)).isEmpty()) {
            // Unlinking two cards, or making their link contradictory, would end the copies of the restriction.
            throw access.forbiddenForGuardian(
                    "While the patient restricts sharing, a guardian can change only the contact"
                            + " details of the Patient. Ask the staff to make other corrections.");
        }
    }

    /** Checks the whole family of a Consent, because an edit of the original or of any copy spreads to the others. */
    private void requireOwnConsent(CardId card, String id, List<StoredConsent> consents) {
        List<StoredConsent> origins = consents.stream()
                .filter(consent -> consent.is(card, id) || consent.isOriginalOf(card, id))
                .toList();
        if (patientsRestrictions(consents).stream()
                .anyMatch(restriction -> origins.stream().anyMatch(restriction::isSynchronizedWith))) {
            throw access.forbiddenForGuardian(
                    "A guardian cannot change or end this restriction, because it was not recorded by"
                            + " a guardian. Only the patient or the staff can do that.");
        }
    }

    /** Covers the linked cards too, because a restriction may not have been copied to the card of the permit. */
    private void requireNoRestrictedReader(JsonNode consent, List<StoredConsent> restrictions) {
        Optional<Epoch> epoch = resources.latestEpoch();
        List<OrganizationId> readers = epoch.flatMap(latest -> PermittingConsent.of(consent, latest))
                .map(PermittingConsent::readers)
                .orElse(List.of());
        if (restrictions.stream()
                .flatMap(stored -> epoch.flatMap(latest -> RestrictingConsent.of(stored.tree(), latest)).stream())
                .anyMatch(terms -> readers.stream().anyMatch(reader -> terms.appliesTo(reader, access.now())))) {
            throw new ProblemException(
                    409,
                    "restriction-violated",
                    "Patient has restricted sharing",
                    "The Consent permits an organization with which the patient does not share her record.");
        }
    }

    private boolean changesIdentity(CardId card, JsonNode patient) {
        return resources
                .onCard(card, Optional.of("Patient"), patient.path("id").asText())
                .filter(stored -> identity(resources.tree(stored)).equals(identity(patient)))
                .isEmpty();
    }

    private static JsonNode identity(JsonNode patient) {
        ObjectNode copy = patient.deepCopy();
        return copy.without(CONTACT_ELEMENTS);
    }

    private static List<StoredConsent> patientsRestrictions(List<StoredConsent> consents) {
        List<StoredConsent> marked = consents.stream()
                .filter(consent -> GuardianRestrictionMark.isValidOn(consent.tree()))
                .toList();
        return consents.stream()
                .filter(consent -> GuardianRestrictionMark.isDenial(consent.tree()))
                .filter(denial -> !GuardianRestrictionMark.isValidOn(denial.tree()) && !isCopyOf(denial, marked))
                .toList();
    }

    /** Returns whether a Consent is an unchanged copy of one of the originals. A copy has no mark of its own. */
    private static boolean isCopyOf(StoredConsent copy, List<StoredConsent> originals) {
        return ConsentCopyOrigin.isCopy(copy.version().id())
                && originals.stream()
                        .filter(original -> original.isOriginalOf(
                                copy.card(), copy.version().id()))
                        .map(original -> GuardianRestrictionMark.terms(original.tree()))
                        .anyMatch(GuardianRestrictionMark.terms(copy.tree())::equals);
    }

    /** Returns the current and the undecided versions of the Consents on all of the patient's cards. */
    private List<StoredConsent> consents(CardId card) {
        EntryTable entries = new EntryTable(access.session());
        return new LinkedCardFinder(resources)
                .of(card).stream()
                        .flatMap(linked -> Stream.concat(
                                        entries.current(linked, PermittingConsent.TYPE).stream(),
                                        entries.proposed(linked, PermittingConsent.TYPE, true).stream())
                                .map(version ->
                                        new StoredConsent(linked, version, AuthoredEntry.parse(version.body()))))
                        .toList();
    }
}
