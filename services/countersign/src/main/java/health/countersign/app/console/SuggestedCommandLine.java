package health.countersign.app.console;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A command line that the user can paste into the shell from which this program was started. */
public final class SuggestedCommandLine {
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./:=@%+,-]+");

    private final List<String> words = new ArrayList<>();

    private SuggestedCommandLine() {}

    /**
     * Returns a command line that runs this program with the given arguments. The program name comes from the system
     * property {@code countersign.command}, which the launch script sets.
     */
    public static SuggestedCommandLine of(Object... words) {
        SuggestedCommandLine line = new SuggestedCommandLine();
        line.words.add(System.getProperty("countersign.command", "countersign"));
        return line.and(words);
    }

    public SuggestedCommandLine and(Object... more) {
        for (Object word : more) {
            words.add(word.toString());
        }
        return this;
    }

    @Override
    public String toString() {
        return words.stream().map(SuggestedCommandLine::quote).collect(Collectors.joining(" "));
    }

    private static String quote(String word) {
        return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
