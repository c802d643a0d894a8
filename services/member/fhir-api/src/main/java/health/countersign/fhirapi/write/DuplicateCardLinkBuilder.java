package health.countersign.fhirapi.write;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.fhir.identity.PatientIdentityComparator;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhirapi.person.CardRelativeReferenceRewriter;
import health.countersign.fhirapi.person.SubjectCardFinder;
import health.countersign.member.link.CardLinkEntry;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.SiteCardTable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds pairs of cards that certainly belong to the same patient, and builds the Patient entries that link them. */
final class DuplicateCardLinkBuilder {
    private static final String PATIENT = "Patient";

    private final EntryTable entries;
    private final SiteCardTable sites;
    private final ResourceRepository resources;
    private final LinkedCardFinder joined;
    private final SubjectCardFinder patientCandidates;
    private final OrganizationId self;

    DuplicateCardLinkBuilder(SqlSession session, OrganizationId self) {
        this.entries = new EntryTable(session);
        this.sites = new SiteCardTable(session);
        this.resources = new ResourceRepository(session);
        this.joined = new LinkedCardFinder(resources);
        this.patientCandidates = new SubjectCardFinder(resources, self);
        this.self = self;
    }

    /**
     * Finds duplicate cards for the given Patients, and returns the links that this organization should propose between
     * the duplicates. A pair of cards is included only if this organization created the newer card of the pair.
     */
    List<CardLinkEntry> links(List<CurrentResourceVersion> patients) {
        List<CardLinkEntry> links = new ArrayList<>();
        for (CurrentResourceVersion patient : patients) {
            JsonNode tree = patientCandidates.tree(patient);
            Stream.concat(
                            patientCandidates.sharingIdentifier(tree, card -> !card.equals(patient.card())).stream()
                                    .flatMap(candidate -> candidate.resource().stream()),
                            linked(patient))
                    .filter(other ->
                            !other.card().equals(patient.card()) && openedLaterCard(patient.card(), other.card()))
                    .filter(other -> !joined.of(patient.card()).contains(other.card())
                            && isCertain(patient.card(), other.card()))
                    .filter(other -> !hasPendingLink(other.card(), patient))
                    .flatMap(other -> Stream.of(link(patient, other), link(other, patient)))
                    .filter(link -> link.isNew(resources.session()))
                    .filter(link -> links.stream()
                            .noneMatch(existing ->
                                    existing.entry().id().equals(link.entry().id())))
                    .forEach(links::add);
        }
        return links;
    }

    /** Returns the Patients on other cards that this organization has linked to the given Patient. */
    private Stream<CurrentResourceVersion> linked(CurrentResourceVersion patient) {
        return !patient.search().of("link").isEmpty()
                        && resources.versions(patient).get(0).author().equals(self)
                ? patient.search().of("link").stream()
                        .map(FhirReference::of)
                        .filter(FhirReference::mayReferToAnotherCard)
                        .flatMap(other -> resources.find(PATIENT, other.id()).stream())
                : Stream.empty();
    }

    /**
     * Returns whether a pending change on the card already links to the given Patient. Linking two cards takes one
     * change on each card. When only one of them is committed so far, this check prevents the other from being proposed
     * again.
     */
    private boolean hasPendingLink(CardId card, CurrentResourceVersion patient) {
        String name = PATIENT + "/" + FhirIdAndSearchIndex.globalId(patient.card(), PATIENT, patient.id());
        return entries.proposed(card, PATIENT, true).stream()
                .anyMatch(entry -> FhirJsonCodec.read(entry.body())
                        .path("link")
                        .findValuesAsText("reference")
                        .contains(name));
    }

    private boolean openedLaterCard(CardId one, CardId other) {
        CardId later = resources.oldest(List.of(one, other)).orElseThrow().equals(one) ? other : one;
        CardId earlier = later.equals(one) ? other : one;
        // The cards of a site are linked with those of its host or of another site only after an admission.
        boolean isOwnSites = sites.opener(earlier)
                .flatMap(Participant::site)
                .filter(site -> site.host().equals(self))
                .isPresent();
        return sites.opener(later)
                .filter(opener -> opener.member().equals(self)
                        && opener.site()
                                .map(site -> sites.isAdmitted(site, earlier))
                                .orElse(!isOwnSites))
                .isPresent();
    }

    /**
     * Returns whether the Patients on two cards are consistent, meaning that no Patient on one card contradicts a
     * Patient on the other.
     */
    private boolean isCertain(CardId one, CardId other) {
        List<JsonNode> others = resources.ofCard(other, PATIENT).stream()
                .map(patientCandidates::tree)
                .toList();
        return resources.ofCard(one, PATIENT).stream()
                .map(patientCandidates::tree)
                .allMatch(patient -> others.stream()
                        .noneMatch(theirs -> PatientIdentityComparator.compare(patient, theirs)
                                .contradicts()));
    }

    private CardLinkEntry link(CurrentResourceVersion source, CurrentResourceVersion target) {
        return CardLinkEntry.of(
                source, target, CardRelativeReferenceRewriter.firstIdentifier(patientCandidates.tree(target)));
    }
}
