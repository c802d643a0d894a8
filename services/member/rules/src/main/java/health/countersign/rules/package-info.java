/**
 * The checks that an organization runs before it approves a change. Each is a small, pure rule over the proposed change
 * and the organization's view of the card. A rule set orders the rules and defines whether each finding causes a
 * refusal or is attached as a remark. Nothing here accesses a clock, the network or a database.
 */
package health.countersign.rules;
