/** The identity of the local organization: its id, its keys and its consortium. */
package health.countersign.member.identity;
