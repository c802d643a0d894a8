/** The profiles of the members, and the billing offices that they list. */
package health.countersign.member.profile;
