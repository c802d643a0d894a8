package health.countersign.fhirapi.write;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhirapi.person.NewResourceCardResolver;
import health.countersign.fhirapi.plan.BundleRequest;
import health.countersign.fhirapi.plan.BundleRequest.Sender;
import health.countersign.member.importgap.ImportGapFactory;
import health.countersign.platform.http.ProblemException;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ImportGap;
import health.countersign.store.entry.ResourceRepository;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the card on which a refused entry of a batch is missing. */
final class RefusedEntryCardFinder {
    private static final String PATIENT = "Patient";
    private static final Pattern LOCATION = Pattern.compile("(?:.*/)?Patient/([^/]+)/_history/[^/]+");

    private final ResourceRepository resources;
    private final Sender sender;
    private final NewResourceCardResolver resolver;

    /** The card of each Patient in the batch, which is empty if that Patient was not stored. */
    private final List<Optional<CardId>> patients = new ArrayList<>();

    private final Map<String, Optional<CardId>> patientsByReference = new HashMap<>();

    /** A gap, and the card that gets it. */
    record LocatedGap(CardId card, ImportGap gap) {}

    RefusedEntryCardFinder(ResourceRepository resources, Sender sender) {
        this.resources = resources;
        this.sender = sender;
        this.resolver = new NewResourceCardResolver(resources, sender.caller().organization(), this::findStored);
    }

    /** Adds a Patient of the batch, with the location in its response. */
    void addPatient(BundleRequest.Entry entry, String location) {
        Matcher stored = LOCATION.matcher(location);
        Optional<CardId> card = stored.matches()
                ? resources.find(PATIENT, stored.group(1)).map(CurrentResourceVersion::card)
                : Optional.empty();
        patients.add(card);
        patientsByReference.put(PATIENT + "/" + entry.sentId(), card);
        if (!entry.fullUrl().isEmpty()) {
            patientsByReference.put(entry.fullUrl(), card);
        }
    }

    /**
     * Returns the card of the entry's patient. If that patient is unknown, it returns the card of the only patient that
     * the batch is about, and marks the gap accordingly.
     *
     * @param planned the card to which the entry would have been written, if planning got that far
     */
    Optional<LocatedGap> locate(ImportGap gap, JsonNode resource, Optional<CardId> planned) {
        String subject = resource.path(resource.has("subject") ? "subject" : "patient")
                .path("reference")
                .asText();
        Optional<CardId> own = planned.or(
                () -> patientsByReference.containsKey(subject) ? patientsByReference.get(subject) : resolve(resource));
        return own.map(card -> new LocatedGap(card, gap))
                .or(() -> onlyCard().map(card -> new LocatedGap(card, ImportGapFactory.withUnknownPatient(gap))))
                .filter(found -> !resources.ofCard(found.card(), PATIENT).isEmpty());
    }

    private Optional<CardId> resolve(JsonNode resource) {
        try {
            return resolver.ofSubject(resource).or(() -> resolver.ofParticipant(resource));
        } catch (ProblemException unknownPatient) {
            return Optional.empty();
        }
    }

    /** In an import, an id that is not globally unique is valid only on the card that the request names. */
    private Optional<CardId> findStored(FhirReference reference) {
        boolean isGlobal = !sender.lenient() || FhirReference.isGloballyUnique(reference.id());
        return reference
                .type()
                .filter(type -> reference.isLocal())
                .flatMap(type -> isGlobal
                        ? resources.find(type, reference.id())
                        : sender.card().flatMap(card -> resources.onCard(card, Optional.of(type), reference.id())))
                .map(CurrentResourceVersion::card);
    }

    private Optional<CardId> onlyCard() {
        if (patients.isEmpty()) {
            return sender.card();
        }
        return patients.size() == 1 ? patients.get(0) : Optional.empty();
    }
}
