/** Options and calls that several commands share. */
package health.countersign.app.command.option;
