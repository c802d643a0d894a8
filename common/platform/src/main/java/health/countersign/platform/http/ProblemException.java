package health.countersign.platform.http;

/** Carries a problem to the one place that answers with it. */
public final class ProblemException extends RuntimeException {
    private final transient Problem problem;

    ProblemException(Problem problem) {
        super(problem.code() + ": " + problem.detail(), null, false, false);
        this.problem = problem;
    }

    /** One that does not go away by itself. */
    public ProblemException(int status, String code, String title, String detail) {
        this(Problem.of(status, code, title, detail));
    }

    /** The same request may succeed later. */
    public ProblemException retry() {
        return problem.retry().exception();
    }

    public Problem problem() {
        return problem;
    }
}
