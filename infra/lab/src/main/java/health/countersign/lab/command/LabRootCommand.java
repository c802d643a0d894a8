package health.countersign.lab.command;

import health.countersign.app.command.AuditLogCommand;
import health.countersign.app.command.InstallRxNormCommand;
import health.countersign.app.command.KeysCommand;
import health.countersign.app.command.MissingDataCommand;
import health.countersign.app.command.RootCommand;
import health.countersign.app.command.StatusCommand;
import health.countersign.app.command.TokenCommand;
import health.countersign.app.command.VerifyCommand;
import health.countersign.app.command.backup.BackupCommand;
import health.countersign.app.command.backup.RestoreCommand;
import health.countersign.app.command.card.ErasureCommand;
import health.countersign.app.command.card.ExportPackCommand;
import health.countersign.app.command.card.HandoverCommand;
import health.countersign.app.command.card.HistoryCommand;
import health.countersign.app.command.card.PartiesCommand;
import health.countersign.app.command.card.ShowCardCommand;
import health.countersign.app.command.card.SubmitCommand;
import health.countersign.app.command.card.WatchCommand;
import health.countersign.app.command.consortium.ConsortiumCommand;
import health.countersign.app.command.message.MessagesCommand;
import health.countersign.app.command.profile.ProfileCommand;
import health.countersign.app.command.profile.SiteCommand;
import health.countersign.app.command.topics.TopicsCommand;
import java.util.List;
import picocli.CommandLine.Command;

/**
 * The root command of the Countersign build that is meant for trying out the product. It offers the product's commands,
 * plus commands that start, demonstrate and measure a consortium on one machine.
 */
@Command(
        footer = {
            "  countersign demo                     run everything once, including attacks",
            "  countersign up --dir data            start five organizations on this machine",
            "  countersign COMMAND --help           show what a command does"
        },
        exitCodeList = {
            "0:Success.",
            "1:Negative result: verification failed, a request was refused, or an attack succeeded.",
            "2:Invalid usage.",
            "3:Failed to start, or cannot reach a service or the ledger.",
            "4:Timed out waiting for a change to be committed or rejected.",
            "70:Internal error."
        })
public final class LabRootCommand extends RootCommand {
    @Override
    protected List<Class<?>> subcommands() {
        return List.of(
                UpCommand.class,
                ConsortiumCommand.class,
                TopicsCommand.class,
                RunComponentCommand.class,
                InfrastructureClusterCommand.class,
                DemoCommand.class,
                SubmitCommand.class,
                ShowCardCommand.class,
                HistoryCommand.class,
                MessagesCommand.class,
                HandoverCommand.class,
                PartiesCommand.class,
                ProfileCommand.class,
                SiteCommand.class,
                ErasureCommand.class,
                WatchCommand.class,
                StatusCommand.class,
                VerifyCommand.class,
                ExportPackCommand.class,
                AuditLogCommand.class,
                KeysCommand.class,
                BackupCommand.class,
                RestoreCommand.class,
                MissingDataCommand.class,
                InstallRxNormCommand.class,
                TokenCommand.class,
                LoadCommand.class);
    }
}
