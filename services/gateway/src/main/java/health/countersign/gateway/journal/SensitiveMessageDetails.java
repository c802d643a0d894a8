package health.countersign.gateway.journal;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The attributes of a stored message that may contain personal data, and are therefore stored encrypted.
 *
 * @param reason why the message is waiting, or why it was refused or rejected; empty in all other states
 * @param codes the error codes for {@code reason}. Messages that were stored by the older release 0.3.0 lack this
 *     field.
 * @param entries the FHIR resource versions that the message wrote or found already stored, as {@code
 *     Type/id/_history/change}
 * @param history the last hundred actions that users performed on the message: sending, reading, correcting,
 *     resending, assigning or reviewing it
 * @param warnings a description of each part of the message that the gateway does not deliver. Messages that were
 *     stored by release 0.3.0 lack this field.
 * @param attention the warnings that a person should look at. Messages that were stored by release 0.4.0 or earlier
 *     lack this field.
 * @param notStored the warnings about clinical entries that were not stored, for the notice on the patient's chart
 */
public record SensitiveMessageDetails(
        String type,
        List<String> numbers,
        List<String> patients,
        String reason,
        Set<String> codes,
        List<String> entries,
        List<Step> history,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> warnings,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> attention,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<MessageWarning> notStored) {
    static final String READ = "read";
    static final String CORRECTED = "corrected";
    static final String REVIEWED = "reviewed";

    private static final int MAX_STEPS = 100;
    private static final Pattern CODE_IN_REASON = Pattern.compile("([a-z0-9]+(?:-[a-z0-9]+)+):");

    public SensitiveMessageDetails {
        numbers = List.copyOf(numbers);
        patients = List.copyOf(patients);
        codes = codes == null ? legacyCodes(reason) : Set.copyOf(codes);
        entries = List.copyOf(entries);
        warnings = warnings == null ? List.of() : List.copyOf(warnings);
        attention = attention == null ? List.of() : List.copyOf(attention);
        notStored = notStored == null ? List.of() : List.copyOf(notStored);
        history = List.copyOf(history.subList(Math.max(0, history.size() - MAX_STEPS), history.size()));
    }

    /**
     * An action that a user performed on a message.
     *
     * @param by the subject of the user's token
     * @param patient the id of the Patient to which the user assigned the message; empty for any other action
     */
    public record Step(
            String at,
            String action,
            String by,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String patient) {
        public Step {
            patient = patient == null ? "" : patient;
        }
    }

    /** Returns the id of the Patient to which a user has assigned the message, unless it was corrected since. */
    public Optional<String> assignedPatient() {
        return history.stream()
                .filter(step -> !step.patient().isEmpty() || step.action().equals(CORRECTED))
                .reduce((earlier, later) -> later)
                .map(Step::patient)
                .filter(patient -> !patient.isEmpty());
    }

    /** Returns the distinct ids of the changes in {@link #entries}. */
    public List<String> changes() {
        return entries.stream()
                .map(entry -> entry.substring(entry.lastIndexOf('/') + 1))
                .distinct()
                .toList();
    }

    /** Returns the user who last sent, corrected or resent the message. Returns empty if no user did. */
    public Optional<String> sender() {
        return lastRequest().map(Step::by);
    }

    /** Returns whether a user has queued the message again, after it had first been queued. */
    public boolean wasResent() {
        return lastRequest()
                .filter(step -> !step.action().equals(DeliveryMode.NORMAL.action()))
                .isPresent();
    }

    /** Returns the last action that queued the message. */
    Optional<Step> lastRequest() {
        return history.stream()
                .filter(step -> !Set.of(READ, REVIEWED).contains(step.action()))
                .reduce((earlier, later) -> later);
    }

    static SensitiveMessageDetails of(ParsedIncomingMessage incomingMessage, List<Step> history) {
        List<String> patients = incomingMessage.patients().stream().sorted().toList();
        UndeliveredReason reason = incomingMessage.rejection().orElse(UndeliveredReason.NONE);
        return new SensitiveMessageDetails(
                        incomingMessage.type(),
                        incomingMessage.numbers(),
                        patients,
                        reason.text(),
                        reason.codes(),
                        List.of(),
                        history,
                        List.of(),
                        List.of(),
                        List.of())
                .withWarnings(incomingMessage.warnings());
    }

    /**
     * Extracts the error codes from the text that explains why a message was not delivered. This is needed for messages
     * stored by the older release 0.3.0, which had no separate field for the codes.
     */
    private static Set<String> legacyCodes(String reason) {
        return CODE_IN_REASON
                .matcher(reason)
                .results()
                .map(code -> code.group(1))
                .collect(Collectors.toUnmodifiableSet());
    }

    SensitiveMessageDetails withResult(UndeliveredReason why, List<String> written) {
        List<String> all =
                Stream.concat(entries.stream(), written.stream()).distinct().toList();
        return new SensitiveMessageDetails(
                type, numbers, patients, why.text(), why.codes(), all, history, warnings, attention, notStored);
    }

    SensitiveMessageDetails withWarnings(List<MessageWarning> more) {
        return new SensitiveMessageDetails(
                type,
                numbers,
                patients,
                reason,
                codes,
                entries,
                history,
                append(warnings, more.stream()),
                append(attention, more.stream().filter(MessageWarning::needsAttention)),
                Stream.concat(
                                notStored.stream(),
                                more.stream()
                                        .filter(warning ->
                                                !warning.missingType().isEmpty()))
                        .distinct()
                        .toList());
    }

    private static List<String> append(List<String> texts, Stream<MessageWarning> more) {
        return Stream.concat(texts.stream(), more.map(MessageWarning::text))
                .distinct()
                .toList();
    }

    /** Removes the data that may concern an erased patient. It is unknown which patient a text or an entry is about. */
    SensitiveMessageDetails withoutErased(MessageRemainder remainder) {
        String note = "part-erased: A patient's part of this message was erased, together with the ";
        List<String> notes = List.of(note + "message's warnings.");
        return new SensitiveMessageDetails(
                type,
                numbers.stream().filter(number -> !remainder.erases(number)).toList(),
                patients.stream().filter(patient -> !remainder.erases(patient)).toList(),
                reason.isEmpty() ? "" : note + "reason for its state. To get a new reason, resend the message.",
                Set.of(),
                List.of(),
                history,
                notes,
                attention.isEmpty() ? List.of() : notes,
                List.of());
    }

    SensitiveMessageDetails with(Step step) {
        return new SensitiveMessageDetails(
                type,
                numbers,
                patients,
                reason,
                codes,
                entries,
                Stream.concat(history.stream(), Stream.of(step)).toList(),
                warnings,
                attention,
                notStored);
    }
}
