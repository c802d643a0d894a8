package health.countersign.clinical.cds;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.chart.warning.Level;
import health.countersign.chart.warning.WarningKind;
import health.countersign.clinical.warning.RecordChecker;
import health.countersign.clinical.warning.WarningService;
import health.countersign.domain.CardId;
import health.countersign.fhir.identity.MatchGrade;
import health.countersign.fhir.identity.NormalizedPatientProfile;
import health.countersign.fhirapi.search.OrganizationDataVisibility;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.identity.LocalMember;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.CdsHooksSettings;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.PersonMatchFinder;
import health.countersign.store.entry.PersonMatchFinder.Person;
import health.countersign.store.entry.ResourceRepository;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Identifies the patient of a hook call, and builds the response from the record that the caller may read. */
record HookService(LocalMember self, WarningService warnings, CdsHooksSettings settings) {
    /** A missing match and an uncertain match share this card, so it reveals nothing about a similar patient. */
    private static final CdsCard UNIDENTIFIED = new CdsCard(
            WarningKind.NOT_CHECKED.code(),
            Level.INFO,
            "The shared record was not checked, because this patient could not be identified in it",
            "Other organizations may have recorded allergies, medications or results. A match needs an identifier that"
                    + " the shared record also has, and a name and birth date that do not conflict with it.");

    /**
     * The response to a call.
     *
     * @param read the patient's cards on which the read must be audited; empty if no record was read
     */
    record Outcome(ObjectNode body, List<CardId> read) {}

    Outcome call(SqlSession session, Caller caller, HookRequest request, boolean isBehind) {
        OrganizationDataVisibility.of(self, isBehind).require("Patient");
        boolean isView = request.hook() == Hook.PATIENT_VIEW;
        if (!isView && !request.hasSelectedOrders()) {
            return new Outcome(render(List.of(), Optional.empty()), List.of());
        }
        ResourceAccessPolicy access =
                ResourceAccessPolicy.of(new ResourceRepository(session), caller, SmartScopeOperation.SEARCH);
        Optional<CardId> card = identify(access, request.patient());
        if (card.isEmpty()) {
            List<CdsCard> cards = new ArrayList<>(List.of(UNIDENTIFIED));
            cards.addAll(OrderCardBuilder.checkWithoutRecord(request, warnings, access.now()));
            return new Outcome(render(cards, Optional.empty()), List.of());
        }
        RecordChecker checker = warnings.open(access, card.get(), isBehind);
        List<CdsCard> cards =
                isView ? new PatientViewCardBuilder(checker).build() : OrderCardBuilder.check(request, checker);
        return new Outcome(render(cards, card), checker.cards());
    }

    /** Returns the card of the only person who matches with certainty, as {@code $match} grades it. */
    private static Optional<CardId> identify(ResourceAccessPolicy access, JsonNode patient) {
        NormalizedPatientProfile wanted = NormalizedPatientProfile.of(patient);
        List<Person> certain = new PersonMatchFinder(access.session())
                .find(wanted, access::allows).stream()
                        .filter(person -> person.match().grade() == MatchGrade.CERTAIN)
                        .toList();
        return certain.size() == 1 ? Optional.of(certain.get(0).patient().card()) : Optional.empty();
    }

    private ObjectNode render(List<CdsCard> cards, Optional<CardId> patient) {
        Optional<String> chartUrl = patient.map(card -> settings.urlOf("/record/?card=" + card.value()));
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        ArrayNode list = body.putArray("cards");
        cards.stream().sorted(Comparator.comparing(CdsCard::level)).forEach(card -> list.add(card.toJson(chartUrl)));
        return body;
    }
}
