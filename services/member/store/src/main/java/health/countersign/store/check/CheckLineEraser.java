package health.countersign.store.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.fhir.identity.MessageSubject;
import health.countersign.fhir.value.Identifier;
import health.countersign.store.check.CheckTaskQueue.TaskKind;
import health.countersign.store.check.StoredLine.Erasure;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.AttachmentTable;
import health.countersign.store.erased.ErasedDataRegistry;
import health.countersign.store.erased.ErasedPaymentMatcher;
import health.countersign.store.erased.ErasedPaymentMatcher.Coverage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the lines of checks that concern an erased patient, and removes their patient data. */
public record CheckLineEraser(SqlSession session) {
    /** A patient's name and identifiers, which the reference of an adjustment can repeat. */
    private record Traits(String family, String given, Set<String> identifiers) {
        private static final int MIN_IDENTIFIER_LENGTH = 4;

        boolean appearIn(Set<String> values) {
            return (contains(values, family) && contains(values, given))
                    || identifiers.stream()
                            .anyMatch(each -> each.length() >= MIN_IDENTIFIER_LENGTH && values.contains(each));
        }

        private static boolean contains(Set<String> values, String name) {
            List<String> words = ErasedPaymentMatcher.words(name);
            return !words.isEmpty() && (values.containsAll(words) || values.contains(String.join("", words)));
        }

        Stream<String> searchValues() {
            List<String> words = ErasedPaymentMatcher.words(family);
            return Stream.concat(words.stream(), Stream.of(String.join("", words)));
        }
    }

    /**
     * Erases the stored lines that the erasure of a card or a section covers. Call it after the tombstones are stored
     * and the content is deleted.
     *
     * @param patients all versions of the card's Patients
     * @param identifiers the normalized identifiers in the erased resources
     */
    public void onErasure(CardId card, List<JsonNode> patients, Set<String> identifiers) {
        List<Traits> names = patients.stream()
                .flatMap(patient -> patient.path("name").valueStream())
                .map(name -> new Traits(
                        name.path("family").asText(), name.at("/given/0").asText(), Set.of()))
                .distinct()
                .toList();
        Stream<String> values =
                Stream.concat(identifiers.stream(), names.stream().flatMap(Traits::searchValues));
        Stream.concat(Stream.of(CheckKeys.card(card)), values.map(CheckKeys::value))
                .flatMap(key -> new CheckLineTable(session).withKey(key).stream())
                .collect(Collectors.groupingBy(StoredLine::check, Collectors.toSet()))
                .forEach((check, candidates) -> erase(check, candidates, card, names));
    }

    private void erase(CardId check, Set<StoredLine> candidates, CardId card, List<Traits> names) {
        long issued = new CheckTable(session).find(check).orElseThrow().issued();
        List<StoredLine> lines = Stream.concat(
                        candidates.stream(), new CheckLineTable(session).adjustments(check).stream())
                .filter(line -> !line.isErased())
                .distinct()
                .toList();
        Coverage coverage = new ErasedPaymentMatcher(session).ofCard(card, issued);
        Map<Traits, Coverage> erased = new HashMap<>();
        names.forEach(name -> erased.put(name, coverage));
        screen(lines, issued, erased).stream().filter(StoredLine::isErased).forEach(this::store);
    }

    /**
     * Returns the lines of a check, in which those that concern an erased patient are erased. Stores nothing.
     *
     * @param issued when the payer proposed the check, in epoch milliseconds
     */
    public List<StoredLine> screen(List<StoredLine> lines, long issued) {
        return ErasedDataRegistry.open(session).isEmpty() ? lines : screen(lines, issued, new HashMap<>());
    }

    private List<StoredLine> screen(List<StoredLine> lines, long issued, Map<Traits, Coverage> erased) {
        List<StoredLine> screened = new ArrayList<>();
        for (StoredLine line : lines) {
            ObjectNode details = line.line().details();
            Coverage coverage = line.isErased() ? Coverage.NONE : coverage(line, details, issued);
            if (coverage != Coverage.NONE && line.line().isClaim()) {
                erased.put(
                        new Traits(
                                details.at("/patient/family").asText(),
                                details.at("/patient/given").asText(),
                                CheckKeys.values(details)),
                        coverage);
            }
            screened.add(line.erased(erasure(coverage)));
        }
        return screened.stream()
                .map(line -> line.line().isClaim() || line.isErased() ? line : eraseIfMentioned(line, erased))
                .toList();
    }

    private static StoredLine eraseIfMentioned(StoredLine adjustment, Map<Traits, Coverage> erased) {
        Set<String> values = CheckKeys.values(adjustment.line().details());
        return adjustment.erased(erasure(Coverage.widest(erased.entrySet().stream()
                .filter(patient -> patient.getKey().appearIn(values))
                .map(Map.Entry::getValue))));
    }

    private Coverage coverage(StoredLine line, ObjectNode details, long issued) {
        ErasedPaymentMatcher matcher = new ErasedPaymentMatcher(session);
        Stream<Coverage> ofAssignment = line.lastAssignment().stream()
                .flatMap(last -> last.target().card().map(card -> matcher.ofCard(card, last.at())).stream());
        Stream<Coverage> ofLine;
        if (line.matchedCard().isPresent()) {
            ofLine = Stream.of(matcher.ofCard(line.matchedCard().get(), issued));
        } else if (line.line().isClaim()) {
            ofLine = Stream.of(
                    matcher.ofResponse(details.path("response").asText()), matcher.ofSubject(subject(details), issued));
        } else {
            ofLine = Stream.concat(
                    Stream.of(matcher.ofName(details.path("reference").asText(), issued)),
                    CheckKeys.values(details).stream()
                            .map(value -> matcher.ofSubject(MessageSubject.ofValues(Stream.of(value)), issued)));
        }
        return Coverage.widest(Stream.concat(ofAssignment, ofLine));
    }

    private static MessageSubject subject(JsonNode details) {
        return new MessageSubject(
                Stream.of(
                                details.path("number").asText(),
                                details.at("/patient/memberId").asText())
                        .filter(value -> !value.isEmpty())
                        .map(value -> new Identifier("", value))
                        .toList(),
                details.at("/patient/family").asText(),
                details.at("/patient/given").asText(),
                "");
    }

    private static Erasure erasure(Coverage coverage) {
        return switch (coverage) {
            case NONE -> Erasure.NONE;
            case OWN_COPY -> Erasure.OWN_COPY;
            case AGREED -> Erasure.PENDING;
        };
    }

    /**
     * Stores an erased line, and schedules the files that still have its data for deletion. The stored lines are
     * sufficient to write the next version of the check's file.
     */
    public void store(StoredLine erased) {
        CardId check = erased.check();
        new CheckLineTable(session).update(erased);
        new AttachmentTable(session).releaseDecided(check, CheckCardEntries.id(check, erased.position()));
        if (erased.erasure() != Erasure.COMMITTED) {
            new AttachmentTable(session).releaseDecided(check, CheckCardEntries.id(check, 0));
            new CheckTaskQueue(session).schedule(check, 0, TaskKind.REDACT);
        }
    }
}
