package health.countersign.app.command.option;

import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Exit;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import java.util.Collection;
import java.util.stream.Collectors;

/** Checks arguments, so that a misspelt word is an error and not something to wait for. */
public final class ArgumentCheck {
    private ArgumentCheck() {}

    /** Fails unless all that was chosen is allowed; the option is named as on the command line. */
    public static void requireOneOf(String option, Collection<String> chosen, Collection<?> allowed) {
        Collection<String> names = allowed.stream().map(Object::toString).toList();
        chosen.stream().filter(word -> !names.contains(word)).findFirst().ifPresent(word -> {
            throw CommandFailure.usage("%s: '%s' is not one of %s"
                    .formatted(option, word, names.stream().collect(Collectors.joining(", "))));
        });
    }

    public static ChangeId change(String text) {
        try {
            return new ChangeId(text);
        } catch (IllegalArgumentException none) {
            throw new CommandFailure(Exit.USAGE, text + " is not the id of a change", none);
        }
    }

    public static CardId card(String text) {
        try {
            return new CardId(text);
        } catch (IllegalArgumentException none) {
            throw new CommandFailure(Exit.USAGE, text + " is not the id of a card", none);
        }
    }
}
