/** The commands of {@code countersign topics}, which create topics and give rights on them. */
package health.countersign.app.command.topics;
