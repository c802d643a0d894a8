/** The commands of {@code countersign consortium}, which found and amend a consortium. */
package health.countersign.app.command.consortium;
