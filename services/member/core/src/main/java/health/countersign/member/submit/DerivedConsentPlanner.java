package health.countersign.member.submit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Section;
import health.countersign.member.identity.LocalMember;
import health.countersign.platform.http.ProblemException;
import health.countersign.rules.resource.ConsentRefusal;
import health.countersign.rules.resource.DerivedConsent;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.PermittingConsent;
import health.countersign.rules.resource.RefusalInterpreter;
import health.countersign.rules.resource.RestrictingConsent;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.EntryTable.EntryVersion;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plans the writes that keep the {@link DerivedConsent}s of one card in line with their sources. */
public record DerivedConsentPlanner(LocalMember self, SqlSession session, CardId card, Instant now) {

    /** Returns the restrictions that enforce a Consent of this card. */
    public ConsentRefusal interpret(JsonNode consent) {
        return RefusalInterpreter.interpret(
                consent,
                self.epochContext(session, self.lane(card)).epoch(),
                self.epochs().everMembers(),
                now);
    }

    /**
     * Returns the derived Consents that must be created, updated or ended for a source.
     *
     * @param consents the card's Consents by id
     */
    public List<Content.Entry> updates(JsonNode source, Map<String, JsonNode> consents) {
        String sourceId = source.path("id").asText();
        if (DerivedConsent.isDerived(sourceId)) {
            return List.of();
        }
        Map<String, JsonNode> wanted = new TreeMap<>();
        consents.forEach((id, consent) -> {
            if (DerivedConsent.isDerivedFrom(id, sourceId) && RefusalInterpreter.isInForce(consent)) {
                wanted.put(id, consent.<ObjectNode>deepCopy().put("status", "inactive"));
            }
        });
        ConsentRefusal refusal = interpret(source);
        List<RestrictingConsent> unpublished = new ArrayList<>(refusal.restrictions());
        RestrictingConsent.of(source, self.epoch()).ifPresent(unpublished::remove);
        for (int index = 0; index < unpublished.size(); index++) {
            RestrictingConsent restriction = unpublished.get(index);
            JsonNode derived = DerivedConsent.of(source, index, restriction, refusal.stricter());
            String id = derived.path("id").asText();
            if (restriction.until().isAfter(now) || wanted.containsKey(id)) {
                wanted.put(id, derived);
            }
        }
        return wanted.entrySet().stream()
                .filter(next -> !next.getValue().equals(consents.get(next.getKey())))
                .map(next -> new Content.Entry(
                        PermittingConsent.TYPE, next.getKey(), Bytes.of(FhirJsonCodec.bytes(next.getValue()))))
                .toList();
    }

    /**
     * Adds the derived Consents to a submission that writes their sources, so that they are committed together. Those
     * that exceed the size of a change are left to the periodic check of the card's restrictions.
     *
     * @throws ProblemException if the submission alters a derived Consent against its source
     */
    Submission complete(Submission submission) {
        if (submission.section() != Section.CONSENT) {
            return submission;
        }
        EntryTable table = new EntryTable(session);
        Map<String, EntryVersion> latest = Stream.concat(
                        table.current(card, PermittingConsent.TYPE).stream(),
                        table.proposed(card, PermittingConsent.TYPE, true).stream())
                .collect(Collectors.toMap(EntryVersion::id, version -> version, (earlier, later) -> later));
        Map<String, JsonNode> consents = new HashMap<>();
        latest.forEach((id, version) -> consents.put(id, FhirJsonCodec.read(version.body())));
        submission
                .resources()
                .forEach(consent -> consents.put(consent.path("id").asText(), consent));
        requireSourcesObeyed(submission, consents);

        List<Content.Entry> entries = new ArrayList<>(submission.entries());
        Map<String, Optional<ChangeId>> bases = new HashMap<>(submission.bases());
        for (JsonNode source : submission.resources()) {
            for (Content.Entry derived : updates(source, consents)) {
                if (submission.names().contains(derived.name())) {
                    entries.replaceAll(entry -> entry.name().equals(derived.name()) ? derived : entry);
                } else if (entries.size() < Content.MAX_ENTRIES) {
                    entries.add(derived);
                    bases.put(
                            derived.name(),
                            Optional.ofNullable(latest.get(derived.id())).map(EntryVersion::change));
                }
            }
        }
        return entries.equals(submission.entries())
                ? submission
                : submission.withEntries(entries).withBases(bases);
    }

    private void requireSourcesObeyed(Submission submission, Map<String, JsonNode> consents) {
        Set<String> written = submission.names();
        if (submission.entries().stream().map(Content.Entry::id).noneMatch(DerivedConsent::isDerived)) {
            return;
        }
        boolean contradicts = new EntryTable(session)
                .current(card, PermittingConsent.TYPE).stream()
                        .filter(source -> !written.contains(source.name()))
                        .flatMap(source -> updates(FhirJsonCodec.read(source.body()), consents).stream())
                        .anyMatch(required -> written.contains(required.name()));
        if (contradicts) {
            throw new ProblemException(
                    409,
                    "consent-derived",
                    "Consent is derived from another",
                    "The service maintains this Consent to enforce another one, which its 'sourceReference' names."
                            + " Change or end that Consent instead.");
        }
    }
}
