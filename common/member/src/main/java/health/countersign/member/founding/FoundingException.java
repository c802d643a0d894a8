package health.countersign.member.founding;

/** A step of a founding cannot be taken with these files; the message says why, for the person who takes it. */
public final class FoundingException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    FoundingException(String sentence) {
        super(sentence);
    }

    FoundingException(String sentence, Throwable cause) {
        super(sentence, cause);
    }
}
