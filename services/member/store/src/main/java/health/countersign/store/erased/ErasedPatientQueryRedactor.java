package health.countersign.store.erased;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.fhir.value.Identifier;
import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.store.audit.AuditLogRedactor;
import health.countersign.store.audit.AuditLogTable;
import health.countersign.store.audit.AuditLogTable.AccessEvent;
import health.countersign.store.engine.SqlSession;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Removes an erased patient's data from the search queries in the audit log. In audit entries about the erased card,
 * all query values are redacted. In other audit entries, the values are redacted only if the query identifies the
 * patient. Parameter names are preserved.
 */
public final class ErasedPatientQueryRedactor {
    private static final String MARK = AuditLogRedactor.MARK;

    /**
     * Patterns that locate caller-supplied text in an audit entry: a query string, the search term of a {@code
     * /v1/trace} request, or the id of a Patient.
     */
    private static final Pattern QUERY = Pattern.compile("(?s)(?!trace )([^?]*\\?|search )(.*)");

    private static final Pattern TRACE = Pattern.compile("(?s)trace (.*)");
    private static final Pattern PATIENT_ID = Pattern.compile("(?<=\\bPatient/)[^/?\\s]+");

    /**
     * The search parameters in which the erased patient's name is looked for. Other parameters are skipped, because
     * they could contain a name such as "Long" or "Day" as an ordinary word.
     */
    private static final Pattern NAME_PARAMETER = Pattern.compile("name|family|given|phonetic|text|content|filter");

    private static final Pattern PAGING_PARAMETER = Pattern.compile("_(count|offset|sort|total|summary)");
    private static final Pattern VALUE_SEPARATOR = Pattern.compile("[,|/$]");
    private static final Pattern UNESCAPED_SEPARATOR = Pattern.compile("(?<!\\\\)[,|]");
    private static final Pattern DATE_PREFIX = Pattern.compile("^(eq|ge|le|ap)(?=\\d{4}-)");
    private static final int MIN_PREFIX_LENGTH = 3;

    /**
     * The minimum length that a Patient id must have to be treated as identifying a person. Shorter ids, such as {@code
     * 12}, come from counters in source systems, so many patients have the same id.
     */
    private static final int MIN_ID_LENGTH = 4;

    private final Optional<CardId> card;
    private final Set<String> nameWords = new HashSet<>();

    /** The erased patient's identifiers, ids, birth dates, phone numbers, email addresses and street addresses. */
    private final Set<String> values = new HashSet<>();

    /** Tests whether a normalized value is a further identifier of the erased patient, such as a member id. */
    private final Predicate<String> isRelatedIdentifier;

    private ErasedPatientQueryRedactor(Optional<CardId> card, Predicate<String> isRelatedIdentifier) {
        this.card = card;
        this.isRelatedIdentifier = isRelatedIdentifier;
    }

    /**
     * Creates a redactor for an erased card.
     *
     * @param patients all versions of the card's Patients; empty if they are no longer known
     * @param identifiers the normalized identifiers in the card's other resources
     */
    public static ErasedPatientQueryRedactor ofCard(CardId card, List<JsonNode> patients, Set<String> identifiers) {
        ErasedPatientQueryRedactor redactor = new ErasedPatientQueryRedactor(Optional.of(card), identifiers::contains);
        patients.stream().map(NormalizedPatientDemographics::new).forEach(redactor::collectTraits);
        redactor.values.remove("");
        return redactor;
    }

    /** Creates a redactor for the normalized identifiers in an erased section. */
    public static ErasedPatientQueryRedactor ofSection(Set<String> identifiers) {
        return new ErasedPatientQueryRedactor(Optional.empty(), identifiers::contains);
    }

    /**
     * Redacts new audit entries of searches that found nobody, if they have an identifier of an erased patient. A
     * gateway that retries a waiting claim would otherwise write the member id to the log again.
     */
    public static List<AccessEvent> redactNew(SqlSession session, List<AccessEvent> entries) {
        return entries.stream()
                .map(entry -> entry.card().equals(AuditLogTable.NO_PATIENT)
                        ? ErasedDataRegistry.open(session)
                                .map(tombstones -> new ErasedPatientQueryRedactor(
                                                Optional.empty(), tombstones::isErasedIdentifier)
                                        .redact(entry))
                                .orElse(entry)
                        : entry)
                .toList();
    }

    private void collectTraits(NormalizedPatientDemographics patient) {
        patient.strings("name.family", "name.given", "name.text")
                .flatMap(name ->
                        Stream.concat(NormalizedPatientDemographics.words(name).stream(), Stream.of(normalize(name))))
                .filter(word -> word.length() > 1 || word.codePoints().anyMatch(Character::isIdeographic))
                .forEach(nameWords::add);
        patient.identifiers().stream().map(Identifier::value).forEach(values::add);
        if (patient.id().length() >= MIN_ID_LENGTH) {
            values.add(normalize(patient.id()));
        }
        patient.strings("birthDate", "telecom.value", "address.line", "address.text")
                .map(ErasedPatientQueryRedactor::normalize)
                .forEach(values::add);
    }

    /**
     * Returns the audit entry with the erased patient's data redacted, or an equal entry if it contains no such data.
     */
    public AccessEvent redact(AccessEvent entry) {
        boolean ownCard = card.filter(entry.card()::equals).isPresent();
        return entry.withText(
                redactAction(entry.what(), ownCard), entry.reason().map(purpose -> redactPurpose(purpose, ownCard)));
    }

    private String redactAction(String action, boolean ownCard) {
        Matcher trace = TRACE.matcher(action);
        if (trace.matches()) {
            return hasValue(trace.group(1)) || mentions(trace.group(1), 1) ? "trace " + MARK : action;
        }
        Matcher query = QUERY.matcher(action);
        if (!query.matches()) {
            return redactPath(action, ownCard);
        }
        List<String> parameters = List.of(query.group(2).split("&", -1));
        boolean redact =
                !query.group(2).isEmpty() && (ownCard || parameters.stream().anyMatch(this::namesPerson));
        return redactPath(query.group(1), ownCard)
                + (redact
                        ? parameters.stream()
                                .map(ErasedPatientQueryRedactor::withoutValue)
                                .collect(Collectors.joining("&"))
                        : query.group(2));
    }

    private String redactPath(String path, boolean ownCard) {
        return PATIENT_ID
                .matcher(path)
                .replaceAll(
                        id -> ownCard || hasValue(decode(id.group())) ? MARK : Matcher.quoteReplacement(id.group()));
    }

    private static String withoutValue(String parameter) {
        return parameter.substring(0, parameter.indexOf('=') + 1) + MARK;
    }

    private boolean namesPerson(String parameter) {
        int equals = parameter.indexOf('=');
        String name = parameter.substring(0, Math.max(0, equals));
        String value = decode(parameter.substring(equals + 1));
        if (PAGING_PARAMETER.matcher(name).matches() || value.equals(MARK)) {
            return false;
        }
        boolean takesNames = name.isEmpty() || NAME_PARAMETER.matcher(name).find();
        return hasValue(value)
                || (takesNames
                        && NormalizedPatientDemographics.words(value).stream().anyMatch(this::isPartOfName));
    }

    /**
     * Returns whether a word is part of the erased patient's name. Substrings count, because FHIR searches can match
     * any part of a name.
     */
    private boolean isPartOfName(String word) {
        return nameWords.contains(word)
                || (word.length() >= MIN_PREFIX_LENGTH && nameWords.stream().anyMatch(name -> name.contains(word)));
    }

    private boolean hasValue(String text) {
        return Stream.of(
                        Stream.of(text, text.substring(text.indexOf('|') + 1)),
                        Stream.of(text.split("[,|]", -1)),
                        UNESCAPED_SEPARATOR.splitAsStream(text),
                        VALUE_SEPARATOR.splitAsStream(text))
                .flatMap(parts -> parts)
                .map(part -> normalize(DATE_PREFIX.matcher(part).replaceFirst("")))
                .anyMatch(part -> values.contains(part) || isRelatedIdentifier.test(part));
    }

    /**
     * Redacts the free text in a caller's stated purpose of use. The purpose's code is preserved, because it
     * distinguishes an emergency from other access.
     */
    private String redactPurpose(String purpose, boolean ownCard) {
        String code = PurposeOfUseParser.code(purpose);
        if (purpose.equals(code) || !mentions(purpose, ownCard ? 1 : 2)) {
            return purpose;
        }
        return purpose.startsWith(code + ":") ? code + ": " + MARK : MARK;
    }

    private boolean mentions(String text, int minNameWords) {
        long names = NormalizedPatientDemographics.words(text).stream()
                .distinct()
                .filter(nameWords::contains)
                .count();
        return names >= minNameWords || Stream.of(text.split("[\\s=]+", -1)).anyMatch(this::hasValue);
    }

    private static String normalize(String text) {
        return NormalizedPatientDemographics.normalize(text);
    }

    /**
     * URL-decodes a query. Incomplete escape sequences are tolerated, because the audit log truncates long queries and
     * may cut a sequence in half.
     */
    private static String decode(String text) {
        return URLDecoder.decode(text.replaceAll("%(?!\\p{XDigit}{2})", "%25"), StandardCharsets.UTF_8);
    }
}
