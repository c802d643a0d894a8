package health.countersign.app.command;

import picocli.CommandLine.Command;

/** The commands for those who operate a consortium, connect to it or audit it. */
@Command(
        footer = {
            "  countersign consortium --help        found a consortium",
            "  countersign run medical --settings organizations/hospital-a/medical.yaml",
            "  countersign COMMAND --help           show what a command does"
        },
        subcommands = {
            ConsortiumCommand.class,
            TopicsCommand.class,
            RunCommand.class,
            SubmitCommand.class,
            CardCommand.class,
            HistoryCommand.class,
            HandoverCommand.class,
            ErasureCommand.class,
            WatchCommand.class,
            StatusCommand.class,
            VerifyCommand.class,
            ExportCommand.class,
            ReadsCommand.class,
            KeysCommand.class,
            TokenCommand.class,
        })
public final class Countersign extends RootCommand {}
