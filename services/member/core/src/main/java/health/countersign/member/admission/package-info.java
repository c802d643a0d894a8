/** Finds a provider's patient on the cards of other members, and admits the provider to those cards. */
package health.countersign.member.admission;
