package health.countersign.platform.http;

import io.vertx.core.http.HttpServerRequest;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Parses the {@code X-Purpose-Of-Use} header, which states why a caller reads a patient's data. */
public final class PurposeOfUseParser {
    /**
     * The purpose-of-use code that replaces a free-text reason for reading patient data. Other people see only this
     * code, never the text that the caller entered.
     */
    private static final String OTHER = "other";

    private static final int MAX_LENGTH = 200;

    /** The codes of the HL7 v3 PurposeOfUse value set. */
    private static final Set<String> CODES = Set.of("""
        BIORCH BTG CAREMGT CLINTRCH CLINTRCHNPC CLINTRCHPC CLINTRL CLMATTCH COC COVAUTH COVERAGE DISASTER
        DONAT DSRCH ELIGDTRM ELIGVER ENROLLM ERTREAT ETREAT FAMRQT FRAUD GOV HACCRED HCOMPL HDECD HDIRECT
        HDM HLEGAL HMARKT HOPERAT HOUTCOMS HPAYMT HPRGRP HQUALIMP HRESCH HSYSADMIN HTEST LABELING MEMADMIN
        METAMGT MILCDM MILDCRG PATADMIN PATRQT PATSFTY PERFMSR POARCH POPHLTH PRECLINTRCH PUBHLTH PWATRNY
        RECORDMGT REMITADV SUPNWK SYSDEV THREAT TRAIN TRANSRCH TREAT
        """.strip().split("\\s+", -1));

    private PurposeOfUseParser() {}

    /**
     * Returns the request's purpose of use, which is either an HL7 PurposeOfUse code such as {@code TREAT}, or free
     * text in UTF-8 or ISO 8859-1. Fails with 400 if the header value is too long.
     */
    public static Optional<String> of(HttpServerRequest request) {
        String purpose = decode(Objects.requireNonNullElse(request.getHeader("x-purpose-of-use"), ""));
        if (purpose.isBlank()) {
            return Optional.empty();
        }
        if (purpose.length() > MAX_LENGTH || purpose.chars().anyMatch(Character::isISOControl)) {
            throw Problems.malformed("X-Purpose-Of-Use must have at most %d characters and no control characters."
                    .formatted(MAX_LENGTH));
        }
        return Optional.of(purpose.strip());
    }

    /**
     * Returns the header value that passes a purpose on to another service. It uses UTF-8 only where ISO 8859-1 would
     * lose characters, because release 0.5.0 reads only the latter.
     */
    public static String toHeader(String purpose) {
        return StandardCharsets.ISO_8859_1.newEncoder().canEncode(purpose)
                ? purpose
                : new String(purpose.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    /** The HTTP server returns one character for each byte of a header. */
    static String decode(String header) {
        try {
            ByteBuffer bytes = StandardCharsets.ISO_8859_1.newEncoder().encode(CharBuffer.wrap(header));
            return StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
        } catch (CharacterCodingException notUtf8) {
            return header;
        }
    }

    /**
     * Extracts the HL7 PurposeOfUse code from a caller's stated purpose. Returns {@code other} if the purpose contains
     * no code. Any free text is dropped because it may identify a person, so the result is safe to disclose.
     */
    public static String code(String purpose) {
        int end = purpose.indexOf(':');
        String code = end < 0 ? purpose : purpose.substring(0, end);
        return CODES.contains(code) ? code : OTHER;
    }
}
