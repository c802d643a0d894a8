package health.countersign.platform.http;

/**
 * Carries a {@link Problem} (an RFC 9457 error) to the router's failure handler, which sends it as the HTTP response.
 */
public final class ProblemException extends RuntimeException {
    private final transient Problem problem;

    ProblemException(Problem problem) {
        super(problem.code() + ": " + problem.detail(), null, false, false);
        this.problem = problem;
    }

    /** Creates an exception for a problem that is not retryable. */
    public ProblemException(int status, String code, String title, String detail) {
        this(Problem.of(status, code, title, detail));
    }

    /** Returns a copy whose problem is marked as retryable. */
    public ProblemException asRetryable() {
        return problem.asRetryable().exception();
    }

    public Problem problem() {
        return problem;
    }
}
