package health.countersign.app.command;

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

/** The root command of the product, for operators, integrators and auditors of a consortium. */
@Command(
        footer = {
            "  countersign consortium --help        found a consortium",
            "  countersign run medical --settings organizations/hospital-a/medical.yaml",
            "  countersign COMMAND --help           show what a command does"
        })
public final class ProductRootCommand extends RootCommand {
    @Override
    protected List<Class<?>> subcommands() {
        return List.of(
                ConsortiumCommand.class,
                TopicsCommand.class,
                RunCommand.class,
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
                TokenCommand.class);
    }
}
