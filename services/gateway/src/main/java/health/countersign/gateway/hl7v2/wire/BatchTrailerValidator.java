package health.countersign.gateway.hl7v2.wire;

import java.util.List;
import java.util.Optional;

/** Compares the trailers of an HL7 v2 batch file with its content (HL7 v2.5.1, section 2.10.3). */
final class BatchTrailerValidator {
    private int messages;
    private int batches;
    private boolean expectsBts;
    private boolean expectsFts;

    private BatchTrailerValidator() {}

    /**
     * Returns the first sign that messages were lost: a wrong count, or a header without its trailer.
     *
     * @param pieces the messages and the envelope segments, in order
     */
    static Optional<Hl7Error> check(List<String> pieces, char fieldSeparator) {
        BatchTrailerValidator validator = new BatchTrailerValidator();
        for (String piece : pieces) {
            String firstLine = Hl7Batch.trim(piece).lines().findFirst().orElse("");
            Optional<Hl7Error> problem = validator.accept(Delimiters.split(firstLine + fieldSeparator, fieldSeparator));
            if (problem.isPresent()) {
                return problem;
            }
        }
        return validator.missingTrailer();
    }

    private Optional<Hl7Error> accept(List<String> fields) {
        Optional<Hl7Error> problem = Optional.empty();
        switch (fields.get(0).strip()) {
            case "MSH" -> messages++;
            case "FHS" -> {
                problem = missingTrailer();
                expectsFts = true;
            }
            case "BHS" -> {
                problem = missing(expectsBts, "BTS");
                batches += Integer.signum(messages);
                messages = 0;
                expectsBts = true;
            }
            case "BTS" -> {
                problem = compare("BTS", fields.get(1), messages, "messages");
                batches++;
                messages = 0;
                expectsBts = false;
            }
            case "FTS" -> {
                // The messages of a file form one batch even without BHS and BTS.
                problem = expectsBts
                        ? missingTrailer()
                        : compare("FTS", fields.get(1), batches + Integer.signum(messages), "batches");
                batches = 0;
                messages = 0;
                expectsFts = false;
            }
            default -> {
                // Any other text is acknowledged as an invalid message, or has no content.
            }
        }
        return problem;
    }

    private Optional<Hl7Error> missingTrailer() {
        return missing(expectsBts, "BTS").or(() -> missing(expectsFts, "FTS"));
    }

    private static Optional<Hl7Error> missing(boolean expected, String trailer) {
        return expected ? warning(trailer, "The trailer is missing.") : Optional.empty();
    }

    /** The count is optional, so only a number can contradict the content. */
    private static Optional<Hl7Error> compare(String trailer, String field, int actual, String unit) {
        String count = field.strip().replaceFirst("^0+(?=\\d)", "");
        return count.matches("\\d{1,9}") && Integer.parseInt(count) != actual
                ? warning(trailer, "Expected %s %s, found %d.".formatted(count, unit, actual))
                : Optional.empty();
    }

    private static Optional<Hl7Error> warning(String trailer, String text) {
        return Optional.of(new Hl7Error(Hl7Error.Code.SEGMENT, trailer, text + " Send the whole batch again."));
    }
}
