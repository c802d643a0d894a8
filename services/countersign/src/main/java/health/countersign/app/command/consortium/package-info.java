/**
 * The commands of {@code countersign consortium}, which create a consortium and change its members, keys and policies.
 */
package health.countersign.app.command.consortium;
