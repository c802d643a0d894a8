/** Decides which plans, providers and substitutes belong to a card under a consortium's sharing term. */
package health.countersign.member.party;
