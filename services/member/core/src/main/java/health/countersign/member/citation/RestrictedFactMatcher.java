package health.countersign.member.citation;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Confidentiality;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FieldPath;
import health.countersign.fhir.value.FoundReference;
import health.countersign.fhir.value.OriginalLinks;
import health.countersign.member.billing.ConfidentialCare;
import health.countersign.member.billing.RestrictedCareBillingPolicy;
import health.countersign.member.billing.RestrictedCareFinder;
import health.countersign.member.card.PeerDisclosurePolicy;
import health.countersign.member.identity.LocalMember;
import health.countersign.platform.http.Problems;
import health.countersign.rules.resource.CitableEntryFields;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.RestrictedChangeTable;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares claims with the restricted entries that this organization holds. In doubt, a claim is confidential. */
public final class RestrictedFactMatcher {
    private static final FieldPath CODES = FieldPath.of(
            "code|medicationCodeableConcept|vaccineCode|valueCodeableConcept|conclusionCode|reasonCode|condition.code");

    /** The types whose codes are compared with a claim's diagnoses. Other types are compared with its services. */
    private static final Set<String> DIAGNOSIS_TYPES = Set.of("Condition", "Encounter", "FamilyMemberHistory");

    /** The types that state no fact of their own, unless they have a code. They accompany other restricted entries. */
    private static final Set<String> CONTEXT_TYPES = Set.of("Encounter", "Provenance", "Media", "Specimen", "Device");

    /** The types that describe one visit. A claim for another visit does not reveal them, unless its codes do. */
    private static final Set<String> EVENT_TYPES =
            Set.of("Composition", "DiagnosticReport", "DocumentReference", "Observation", "Procedure");

    private static final FieldPath ONSET = FieldPath.of("onsetDateTime|onsetPeriod.start");

    private final List<RestrictedFact> facts;

    /** The ids of the originals that are linked to a restricted entry. That entry is compared in their place. */
    private final Set<String> explainedOriginals = new HashSet<>();

    /**
     * A restricted entry.
     *
     * @param ids the entry's id on its card, and its global id
     * @param visitIds the same ids of the entry's Encounter
     * @param targetIds the ids of all entries to which the entry refers
     * @param onset the start of a Condition as a FHIR dateTime, or an empty string
     * @param isOriginal whether the entry holds an imported message or document
     * @param wasShared whether the entry has an earlier version that was not restricted
     */
    private record RestrictedFact(
            ConfidentialCare care,
            String type,
            Set<String> ids,
            Set<String> visitIds,
            List<ClinicalCode> codes,
            Set<String> targetIds,
            String onset,
            boolean isOriginal,
            boolean wasShared) {}

    /**
     * Loads the entries of restricted changes.
     *
     * @param changes see {@link RestrictedCareFinder#of}
     */
    RestrictedFactMatcher(SqlSession session, Map<ChangeId, Header> changes) {
        EntryTable entries = new EntryTable(session);
        this.facts = changes.entrySet().stream()
                .flatMap(change -> entries.of(change.getKey()).stream()
                        .filter(entry -> entries.liveVersions(change.getValue().card(), entry.id(), true).stream()
                                .anyMatch(live -> live.version().change().equals(entry.change())))
                        .map(entry -> fact(session, change.getValue(), entry)))
                .toList();
        Set<String> entryIds = new HashSet<>();
        Set<String> targets = new HashSet<>();
        facts.stream().filter(fact -> !fact.isOriginal()).forEach(fact -> {
            entryIds.addAll(fact.ids());
            targets.addAll(fact.targetIds());
        });
        facts.stream()
                .filter(RestrictedFact::isOriginal)
                .filter(original -> original.ids().stream().anyMatch(targets::contains)
                        || original.targetIds().stream().anyMatch(entryIds::contains))
                .forEach(original -> explainedOriginals.addAll(original.ids()));
    }

    /**
     * Answers a billing office's question from this organization's own restricted entries.
     *
     * @throws ProblemException 404 if the requester does not share the card, and 403 if it is not the billing office.
     *     Any other organization could otherwise try out codes.
     */
    public static List<Optional<ConfidentialCare>> answer(
            RestrictedCareBillingPolicy offices, CardId card, OrganizationId requester, ClaimCheck check) {
        LocalMember self = offices.self();
        new PeerDisclosurePolicy(self, offices.session(), offices.now()).requireShared(card, requester);
        Map<ChangeId, Header> own = new RestrictedCareFinder(offices.session()).writtenBy(self.id(), card);
        Confidentiality level = RestrictedCareFinder.highestLevel(own.values()).orElse(Confidentiality.RESTRICTED);
        if (!offices.officesOf(self.id(), card, level).contains(requester)) {
            throw Problems.forbidden("Only the card's billing office may ask whether a claim is confidential. If the"
                    + " card has several billing offices, a Consent must name one as a reader of restricted entries.");
        }
        // The office of one site must not try out codes against the entries of another, which leave a doubt.
        boolean hasOthers = own.values().removeIf(header -> !offices.billsFor(requester, header, card));
        Optional<ConfidentialCare> doubt =
                Optional.of(new ConfidentialCare(level, Set.of(), false)).filter(_ -> hasOthers && !check.committed());
        return new RestrictedFactMatcher(offices.session(), own)
                .match(check).stream()
                        .map(match ->
                                Stream.concat(match.stream(), doubt.stream()).reduce(ConfidentialCare::merge))
                        .toList();
    }

    private static RestrictedFact fact(SqlSession session, Header header, EntryTable.EntryVersion entry) {
        JsonNode resource = FhirJsonCodec.read(entry.body());
        CardId card = header.card();
        String visit =
                FhirReference.of(CitableEntryFields.of(resource).encounter()).id();
        ResourceRepository resources = new ResourceRepository(session);
        RestrictedChangeTable restricted = new RestrictedChangeTable(session);
        return new RestrictedFact(
                new ConfidentialCare(header.audience().orElseThrow().level(), Set.of(header.author()), false),
                entry.type(),
                ids(card, entry.type(), entry.id()),
                visit.isEmpty() ? Set.of() : ids(card, "Encounter", visit),
                CODES.union(resource)
                        .flatMap(concept -> ClinicalCode.tokens(concept).stream())
                        .map(ClinicalCode::of)
                        .toList(),
                FoundReference.in(resource).map(found -> found.reference().id()).collect(Collectors.toSet()),
                ONSET.union(resource).map(JsonNode::asText).findFirst().orElse(""),
                OriginalLinks.isOriginal(resource),
                resources.onCard(card, Optional.of(entry.type()), entry.id()).stream()
                        .flatMap(stored -> resources.versions(stored).stream())
                        .anyMatch(version -> restricted.key(version.change()).isEmpty()));
    }

    private static Set<String> ids(CardId card, String type, String id) {
        return Set.copyOf(List.of(id, FhirIdAndSearchIndex.globalId(card, type, id)));
    }

    /** Returns one result for each claim. Its readers are the authors of the matching entries. */
    List<Optional<ConfidentialCare>> match(ClaimCheck check) {
        return check.claims().stream()
                .map(claim -> new Comparison(claim, check.committed()))
                .map(claim -> facts.stream()
                        .flatMap(fact -> claim.with(fact).stream())
                        .reduce(ConfidentialCare::merge))
                .toList();
    }

    /** One claim, indexed so that comparing it with an entry takes constant time. */
    private final class Comparison {
        private final ClaimedFacts claim;
        private final boolean committed;
        private final boolean namesVisit;
        private final Set<String> references;
        private final Set<String> stated = new HashSet<>();
        private final Set<String> neighborhoods = new HashSet<>();
        private final Set<String> diagnosisSystems;
        private final Set<String> serviceSystems;

        Comparison(ClaimedFacts claim, boolean committed) {
            this.claim = claim;
            this.committed = committed;
            this.namesVisit = claim.references().stream().map(FhirReference::of).anyMatch(CitationQuery::isVisit);
            this.references = claim.references().stream()
                    .map(text -> FhirReference.of(text).id())
                    .collect(Collectors.toSet());
            this.diagnosisSystems = commonSystems(claim.diagnoses().isEmpty() ? claim.services() : claim.diagnoses());
            this.serviceSystems = commonSystems(claim.services().isEmpty() ? claim.diagnoses() : claim.services());
            Stream.concat(claim.diagnoses().stream(), claim.services().stream())
                    .flatMap(List::stream)
                    .map(ClinicalCode::of)
                    .forEach(code -> {
                        stated.add(code.fact());
                        code.neighborhoods().forEach(neighborhoods::add);
                    });
        }

        /** Returns the code systems in which every one of the concepts has a code. */
        private static Set<String> commonSystems(List<List<String>> concepts) {
            return concepts.stream()
                    .map(tokens -> tokens.stream()
                            .map(ClinicalCode::of)
                            .filter(ClinicalCode::isComparable)
                            .map(ClinicalCode::system)
                            .collect(Collectors.toSet()))
                    .reduce((one, other) -> one.stream().filter(other::contains).collect(Collectors.toSet()))
                    .orElse(Set.of());
        }

        Optional<ConfidentialCare> with(RestrictedFact fact) {
            if (fact.ids().stream().anyMatch(references::contains)
                    || fact.codes().stream().map(ClinicalCode::fact).anyMatch(stated::contains)) {
                return Optional.of(
                        new ConfidentialCare(fact.care().level(), fact.care().readers(), true));
            }
            boolean possible = fact.visitIds().stream().anyMatch(references::contains)
                    || ((!committed || fact.wasShared()) && !isUnrelated(fact));
            return possible ? Optional.of(fact.care()) : Optional.empty();
        }

        private boolean isUnrelated(RestrictedFact fact) {
            if (fact.type().equals("Encounter") && !namesVisit) {
                return false;
            }
            if (claim.endsBefore(fact.onset()) || fact.ids().stream().anyMatch(explainedOriginals::contains)) {
                return true;
            }
            if (fact.codes().stream().flatMap(ClinicalCode::neighborhoods).anyMatch(neighborhoods::contains)) {
                return false;
            }
            if (namesVisit && !fact.visitIds().isEmpty() && EVENT_TYPES.contains(fact.type())) {
                return true;
            }
            Set<String> systems = DIAGNOSIS_TYPES.contains(fact.type()) ? diagnosisSystems : serviceSystems;
            return fact.codes().isEmpty()
                    ? CONTEXT_TYPES.contains(fact.type())
                    : fact.codes().stream().map(ClinicalCode::system).anyMatch(systems::contains);
        }
    }
}
