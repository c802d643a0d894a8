package health.countersign.app.command.card;

import health.countersign.app.console.ExitCode;
import java.util.List;

/** Derives the exit code of {@code countersign submit} from the outcomes of several files. */
final class SubmitExitCodes {
    private SubmitExitCodes() {}

    /** Returns the worst of the exit codes. A refusal is worse than a pending outcome. */
    static int combine(List<Integer> exitCodes) {
        if (exitCodes.contains(ExitCode.NO)) {
            return ExitCode.NO;
        }
        return exitCodes.contains(ExitCode.NOT_YET) ? ExitCode.NOT_YET : ExitCode.OK;
    }
}
