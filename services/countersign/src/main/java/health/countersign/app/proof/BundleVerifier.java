package health.countersign.app.proof;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.app.proof.BundleVerdict.Flaw;
import health.countersign.domain.CardId;
import health.countersign.domain.EndorsedChange;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FoundReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Compares each entry of a FHIR Bundle in a pack with the entry that was signed. */
final class BundleVerifier {
    private static final String COMPOSITION = "Composition";
    private static final String PROVENANCE = "Provenance";
    private static final Flaw UNREADABLE = new Flaw(
            0,
            "",
            "bundle-unreadable",
            "the file is not a FHIR Bundle with entries, or a summary does not start with a Composition");
    private static final Map<String, String> EXPLANATIONS = Map.of(
            "entry-address", "the fullUrl is missing or repeated, or does not match the resource",
            "entry-unsigned", "the pack has no signed content for this version of the entry",
            "entry-outdated", "the pack has a later version of the entry",
            "entry-patient", "the entry is on a card that is not linked to the patient's card",
            "entry-reference", "the entry refers to an entry that is not in the Bundle",
            "entry-provenance", "the author, approvers or targets do not match the signed change");

    private final boolean isSummary;
    private final SignedEntryIndex signed;
    private final Map<String, EndorsedChange> changesByProvenance = new HashMap<>();
    private final Map<String, BundleEntry> byName = new HashMap<>();
    private final String base;
    /** The signed Patients that describe the person whom the Bundle is about. */
    private final List<SignedEntry> patients;

    private BundleVerifier(
            boolean isSummary, List<BundleEntry> entries, SignedEntryIndex signed, List<ChangeEvidence> changes) {
        this.isSummary = isSummary;
        this.signed = signed;
        changes.forEach(
                change -> changesByProvenance.put(PROVENANCE + "/" + change.id().hex(), change.change()));
        entries.forEach(entry -> byName.putIfAbsent(entry.name(), entry));
        BundleEntry first = entries.get(0);
        this.base = first.fullUrl()
                .substring(0, first.fullUrl().length() - first.name().length());
        this.patients = entries.stream()
                .filter(entry -> entry.type().equals(SignedEntry.PATIENT))
                .flatMap(entry -> entry.source().stream())
                .findFirst()
                .map(patient -> signed.linkedPatients(patient.card()))
                .orElse(List.of());
    }

    /**
     * Verifies one Bundle.
     *
     * @param file the Bundle's file name in the pack
     * @param changes the valid changes of the pack's cards
     */
    static BundleVerdict verify(String file, byte[] json, SignedEntryIndex signed, List<ChangeEvidence> changes) {
        boolean isSummary = file.equals(PackFormat.SUMMARY);
        List<BundleEntry> entries = BundleEntry.parseAll(json, signed);
        if (entries.isEmpty() || (isSummary && !entries.get(0).type().equals(COMPOSITION))) {
            return new BundleVerdict(file, 0, List.of(UNREADABLE));
        }
        BundleVerifier verifier = new BundleVerifier(isSummary, entries, signed, changes);
        List<Flaw> flaws = new ArrayList<>();
        long matching = 0;
        for (BundleEntry entry : entries) {
            Optional<Flaw> flaw = verifier.check(entry);
            flaw.ifPresent(flaws::add);
            matching += flaw.isEmpty() && entry.source().isPresent() ? 1 : 0;
        }
        return new BundleVerdict(file, matching, flaws);
    }

    private Optional<Flaw> check(BundleEntry entry) {
        if (!isSummary && entry.type().equals("OperationOutcome")) {
            return Optional.empty();
        }
        if (!entry.hasAddressAt(base) || byName.get(entry.name()).position() != entry.position()) {
            return flaw(entry, "entry-address");
        }
        if (entry.source().isPresent()) {
            return checkSigned(entry, entry.source().get());
        }
        return isSummary ? checkGenerated(entry) : flaw(entry, "entry-unsigned");
    }

    private Optional<Flaw> checkSigned(BundleEntry entry, SignedEntry source) {
        Optional<String> difference = new SignedResourceComparator(
                        (text, name) -> isSameTarget(text, name, source.card()))
                .firstDifference(source.resource(), entry.resource());
        if (difference.isPresent()) {
            String sentence = "the entry differs from the signed entry at " + difference.get();
            return Optional.of(new Flaw(entry.position(), entry.name(), "entry-differs", sentence));
        }
        if (!signed.isLatest(source)) {
            return flaw(entry, "entry-outdated");
        }
        return source.card().isDirectory()
                        || patients.stream().anyMatch(patient -> patient.card().equals(source.card()))
                ? Optional.empty()
                : flaw(entry, "entry-patient");
    }

    /** Returns whether a signed reference on a card identifies the resource that the Bundle calls {@code name}. */
    private boolean isSameTarget(String reference, String name, CardId card) {
        BundleEntry target = byName.get(name);
        if (target == null) {
            // A whole record can name entries that the reader was not allowed to see.
            FhirReference shown = FhirReference.of(name);
            return name.equals(reference)
                    || (!isSummary && shown.isLocal() && shown.type().isPresent());
        }
        if (target.source().isEmpty()) {
            // An unsigned target has its own flaw, unless it is generated.
            return name.equals(reference)
                    || !Set.of("Organization", PROVENANCE, COMPOSITION).contains(target.type());
        }
        return target.source().get().isTargetOf(reference, card)
                || (target.type().equals(SignedEntry.PATIENT)
                        && patients.stream().anyMatch(patient -> patient.isTargetOf(reference, card)));
    }

    /** Checks the entries that a server generates for a summary: the Composition, Provenances and members. */
    private Optional<Flaw> checkGenerated(BundleEntry entry) {
        Optional<EndorsedChange> change = Optional.ofNullable(changesByProvenance.get(entry.name()));
        boolean generated = entry.position() == 1 || change.isPresent() || entry.isMember();
        if (!generated || !entry.resource().path("contained").isMissingNode()) {
            return flaw(entry, "entry-unsigned");
        }
        if (!FoundReference.in(entry.resource())
                .map(found ->
                        entry.resource().at(found.pointer()).path("reference").asText())
                .allMatch(byName::containsKey)) {
            return flaw(entry, "entry-reference");
        }
        return change.stream().allMatch(each -> describes(entry.resource(), each))
                ? Optional.empty()
                : flaw(entry, "entry-provenance");
    }

    private boolean describes(JsonNode provenance, EndorsedChange change) {
        List<String> approvers = change.approvals().stream()
                .map(approval -> approval.organization().value())
                .toList();
        return agents(provenance, "author")
                        .equals(List.of(change.header().author().value()))
                && agents(provenance, "verifier").equals(approvers)
                && BundleEntry.elements(provenance.path("target"))
                        .map(target -> byName.get(target.path("reference").textValue()))
                        .allMatch(target -> target != null
                                && BundleEntry.version(target.resource())
                                        .equals(change.id().hex()));
    }

    private static List<String> agents(JsonNode provenance, String role) {
        return BundleEntry.elements(provenance.path("agent"))
                .filter(agent -> BundleEntry.elements(agent.at("/type/coding"))
                        .anyMatch(coding -> coding.path("code").asText().equals(role)))
                .map(agent -> agent.at("/who/identifier/value").asText())
                .toList();
    }

    private static Optional<Flaw> flaw(BundleEntry entry, String code) {
        return Optional.of(new Flaw(entry.position(), entry.name(), code, EXPLANATIONS.get(code)));
    }
}
