/**
 * Issues and obtains the citations that claims need. A citation proves that a billed clinical entry was committed. The
 * entry was usually written by another organization.
 */
package health.countersign.member.citation;
