/** This organization's view of a card: decrypted contents, their entries, and the organizations that may read them. */
package health.countersign.member.card;
