package health.countersign.app.command.message;

import health.countersign.app.command.option.CommandGroup;
import picocli.CommandLine.Command;

/** {@code countersign messages}: groups the commands for the messages that a gateway could not deliver. */
@Command(
        name = "messages",
        description =
                "Lists, corrects and discards the HL7 v2, X12 and C-CDA messages that a gateway could not deliver.",
        footer = {
            "  countersign messages list",
            "  countersign messages show 3f9a… --save message.hl7",
            "  countersign messages resend 3f9a… message.hl7",
            "  countersign messages discard 3f9a…"
        },
        subcommands = {
            ListMessagesCommand.class,
            ShowMessageCommand.class,
            ResendMessageCommand.class,
            DiscardMessageCommand.class
        })
public final class MessagesCommand extends CommandGroup {}
