/** The files of attachments: how they are encrypted, kept, fetched from other readers, and deleted. */
package health.countersign.member.attachment;
