package health.countersign.app.proof;

import health.countersign.app.command.Said;
import health.countersign.app.proof.IndependentVerifier.Answer;
import health.countersign.domain.CardId;
import java.nio.file.Path;
import java.util.stream.Stream;

/** {@code countersign verify --pack}, called as the other verifier is. */
public final class OurVerifier {
    private OurVerifier() {}

    public static Answer judge(Path pack, Path... consortium) {
        Stream<String> trusting = Stream.of(consortium).flatMap(file -> Stream.of("--consortium", file.toString()));
        return verify(pack, trusting);
    }

    /** The verdict on one card of the pack. */
    static Answer judge(Path pack, CardId card, Path consortium) {
        return verify(pack, Stream.of("--card", card.value(), "--consortium", consortium.toString()));
    }

    private static Answer verify(Path pack, Stream<String> options) {
        Said said = Said.by(Stream.concat(Stream.of("verify", "--pack", pack.toString()), options)
                .toArray(String[]::new));
        return new Answer(said.exit(), said.lines());
    }
}
