package health.countersign.member.citation;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.Citation;
import health.countersign.domain.OrganizationId;
import health.countersign.fhir.value.TimeRange;
import health.countersign.member.identity.LocalMember;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.rules.resource.CitableEntryFields;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.RequiredCitationFinder;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.EntryTable.EntryVersion;
import health.countersign.store.proposal.ProposalTable;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks that an organization that cannot read the medical section cites only a billed visit or prescription. */
public record BilledVisitCheck(LocalMember self, SqlSession session) {
    /** The error code for a citation of an entry that does not belong to the billed visit. */
    static final String OUTSIDE_VISIT = "outside-billed-visit";

    private static final String ENCOUNTER = "Encounter";

    /** The types that a pharmacy or another supplier bills. It knows their ids, but has no part in their visits. */
    private static final Set<String> PRESCRIPTION_TYPES =
            Set.of("MedicationRequest", "MedicationDispense", "DeviceRequest", "VisionPrescription");

    private static final List<String> ENCOUNTER_LINKS = List.of("diagnosis.condition", "reasonReference", "basedOn");

    /** The tolerance for the date of an entry that names no Encounter, which covers dates without a time zone. */
    private static final Duration MAX_DISTANCE = Duration.ofDays(1);

    /**
     * Checks a citation before it is disclosed.
     *
     * @param visit the Encounter that the requester bills, if it named one
     * @param knowsId whether the requester named the entry by its id. One that names a change and a position could
     *     otherwise list all prescriptions of a card.
     * @throws ProblemException 403 if the cited entry is not an Encounter, a part of that visit or a known prescription
     */
    public void require(OrganizationId requester, Citation citation, Optional<EntryVersion> visit, boolean knowsId) {
        EntryVersion entry = new EntryTable(session)
                .at(citation.change(), citation.opened().get(0).entry())
                .orElseThrow(Problems::notFound);
        if (self.document().reads(requester, entry.section())
                || entry.type().equals(ENCOUNTER)
                || (knowsId && PRESCRIPTION_TYPES.contains(entry.type()))
                || visit.filter(billed -> belongsTo(entry, billed)).isPresent()) {
            return;
        }
        throw new ProblemException(
                403,
                OUTSIDE_VISIT,
                "Entry is not part of the billed visit",
                visit.isEmpty()
                        ? "A citation is available only for a billed visit. Name the visit in the parameter"
                                + " 'encounter', or in the 'item.encounter' of the claim."
                        : "The entry does not belong to the billed visit, and that visit does not refer to it.");
    }

    /** Returns whether a failure is the error that {@link #require} throws. */
    public static boolean isRefusal(Throwable failure) {
        return failure instanceof ProblemException e && e.problem().code().equals(OUTSIDE_VISIT);
    }

    private boolean belongsTo(EntryVersion entry, EntryVersion visit) {
        if (!visit.type().equals(ENCOUNTER) || !card(entry).equals(card(visit))) {
            return false;
        }
        JsonNode encounter = FhirJsonCodec.read(visit.body());
        CitableEntryFields summary = CitableEntryFields.of(FhirJsonCodec.read(entry.body()));
        return summary.encounter().equals(visit.name())
                || RequiredCitationFinder.at(encounter, ENCOUNTER_LINKS)
                        .anyMatch(found -> found.reference().refersTo(entry.type(), entry.id()))
                || (summary.encounter().isEmpty() && startsDuring(summary, encounter));
    }

    private static boolean startsDuring(CitableEntryFields entry, JsonNode encounter) {
        return TimeRange.startOfSummary(entry.period())
                .flatMap(start -> TimeRange.of(encounter.path("period")).map(start::distance))
                .filter(distance -> distance.compareTo(MAX_DISTANCE) <= 0)
                .isPresent();
    }

    private CardId card(EntryVersion entry) {
        return new ProposalTable(session).summary(entry.change()).orElseThrow().card();
    }
}
