/**
 * Handles patients who have more than one card. This package treats linked cards as one person's record, and lets users
 * review links and possible duplicates.
 */
package health.countersign.member.link;
