/**
 * Encrypts, stores and deletes attachment files, and downloads them from the other organizations that may read them.
 */
package health.countersign.member.attachment;
