package health.countersign.app.proof;

import health.countersign.app.command.CommandResult;
import health.countersign.app.proof.IndependentVerifier.VerifierOutput;
import health.countersign.domain.CardId;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Runs {@code countersign verify --pack} and returns its output in the same form as {@link IndependentVerifier}, so
 * that tests can compare the two.
 */
public final class CliPackVerifier {
    private CliPackVerifier() {}

    public static VerifierOutput run(Path pack, Path... consortium) {
        Stream<String> consortiumOptions =
                Stream.of(consortium).flatMap(file -> Stream.of("--consortium", file.toString()));
        return verify(pack, consortiumOptions);
    }

    /** Verifies a single card of the pack. */
    static VerifierOutput run(Path pack, CardId card, Path consortium) {
        return verify(pack, Stream.of("--card", card.value(), "--consortium", consortium.toString()));
    }

    static VerifierOutput verify(Path pack, Stream<String> options) {
        CommandResult result = CommandResult.run(Stream.concat(Stream.of("verify", "--pack", pack.toString()), options)
                .toArray(String[]::new));
        return new VerifierOutput(result.exit(), result.lines());
    }
}
