/** The commands that read, write, hand over, export and erase cards. */
package health.countersign.app.command.card;
