/** What a card holds for this organization: contents decrypted, entries filled in, and who may read them. */
package health.countersign.member.card;
