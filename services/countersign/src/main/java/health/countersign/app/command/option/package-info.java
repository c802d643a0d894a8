/** The command-line options, base classes and service clients that several commands share. */
package health.countersign.app.command.option;
