/** The commands that list, show, resend and discard the messages that a gateway has stored. */
package health.countersign.app.command.message;
