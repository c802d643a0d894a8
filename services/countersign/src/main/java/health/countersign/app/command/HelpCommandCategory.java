package health.countersign.app.command;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Help;

/** The categories, such as "For auditors", under which the help lists the top-level commands. */
public enum HelpCommandCategory {
    EVALUATORS("Try and test on one machine", "up demo cluster load"),
    INTEGRATORS(
            "For integrators and records staff",
            "submit card history status watch messages handover parties erasure token"),
    AUDITORS("For auditors", "export verify reads"),
    OPERATORS("For operators", "consortium profile site keys topics run backup restore missing-data install-rxnorm");

    private final String heading;
    private final String commands;

    /**
     * Creates a help category.
     *
     * @param commands the names of the category's commands, separated by spaces
     */
    HelpCommandCategory(String heading, String commands) {
        this.heading = heading;
        this.commands = commands;
    }

    /** Renders the subcommands of the root command, grouped by audience. A group without commands is omitted. */
    public static String renderCommands(Help help) {
        return Stream.of(values()).map(audience -> audience.render(help)).collect(Collectors.joining());
    }

    private String render(Help help) {
        Map<String, Help> group = new LinkedHashMap<>(help.subcommands());
        group.keySet().retainAll(List.of(commands.split(" ")));
        return group.isEmpty() ? "" : help.createHeading("%n" + heading + "%n") + help.commandList(group);
    }
}
