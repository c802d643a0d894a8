package health.countersign.lab;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Generates minimal example command lines: one for each command, one for each of its options, and one for each choice
 * that it offers.
 */
final class ExampleCommandLineGenerator {
    private final Set<String> lines = new TreeSet<>();

    private ExampleCommandLineGenerator() {}

    /** Returns the examples for a program, without the program name. */
    static Set<String> of(CommandLine program) {
        ExampleCommandLineGenerator examples = new ExampleCommandLineGenerator();
        examples.add("", program);
        return examples.lines;
    }

    private void add(String name, CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        List<ArgSpec> required = spec.args().stream().filter(ArgSpec::required).toList();
        for (ArgSpec argument : spec.args()) {
            if (name.isEmpty() || !isGlobal(argument)) {
                spellings(argument).forEach(text -> lines.add(line(name, required, argument, text)));
            }
        }
        command.getSubcommands().forEach((word, subcommand) -> add((name + " " + word).strip(), subcommand));
    }

    private static boolean isGlobal(ArgSpec argument) {
        return argument.inherited()
                || (argument instanceof OptionSpec option && (option.usageHelp() || option.versionHelp()));
    }

    private static String line(String name, List<ArgSpec> required, ArgSpec argument, String text) {
        List<String> words = new ArrayList<>(List.of(name));
        required.stream()
                .filter(other -> !other.equals(argument))
                .forEach(other -> words.add(spellings(other).get(0)));
        words.add(text);
        return String.join(" ", words).strip();
    }

    private static List<String> spellings(ArgSpec argument) {
        if (!(argument instanceof OptionSpec option)) {
            return values(argument).toList();
        }
        Stream<String> negated = option.command().negatedOptionsMap().entrySet().stream()
                .filter(entry -> entry.getValue().equals(option))
                .map(Map.Entry::getKey);
        return Stream.concat(Stream.of(option.names()), negated)
                .flatMap(name -> Stream.concat(
                        Stream.of(name).filter(alone -> option.arity().min() == 0),
                        values(option).filter(value -> option.arity().max() > 0).map(value -> name + " " + value)))
                .toList();
    }

    private static Stream<String> values(ArgSpec argument) {
        if (argument.completionCandidates() != null) {
            return StreamSupport.stream(argument.completionCandidates().spliterator(), false);
        }
        Class<?> type = argument.auxiliaryTypes()[0];
        if (type == UUID.class) {
            return Stream.of(new UUID(0, 0).toString());
        }
        boolean number = type.isPrimitive() || Number.class.isAssignableFrom(type);
        return Stream.of(number ? "1" : argument.paramLabel());
    }
}
