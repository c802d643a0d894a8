package health.countersign.app.command.message;

import health.countersign.app.command.option.CommandGroup;
import picocli.CommandLine.Command;

/** {@code countersign messages}: groups the commands for the gateway messages that need a person. */
@Command(
        name = "messages",
        description = "Lists, corrects, reviews and discards the HL7 v2, X12 and C-CDA messages of a gateway.",
        footer = {
            "  countersign messages list",
            "  countersign messages show 3f9a… --save message.hl7",
            "  countersign messages resend 3f9a… message.hl7",
            "  countersign messages assign 3f9a… 7c1e…",
            "  countersign messages review 3f9a…",
            "  countersign messages discard 3f9a…"
        },
        subcommands = {
            ListMessagesCommand.class,
            ShowMessageCommand.class,
            ResendMessageCommand.class,
            AssignMessageCommand.class,
            ReviewMessageCommand.class,
            DiscardMessageCommand.class
        })
public final class MessagesCommand extends CommandGroup {}
