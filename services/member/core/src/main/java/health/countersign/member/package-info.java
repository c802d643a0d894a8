/**
 * The protocol logic that each member organization runs. A member submits changes, reviews other members' changes,
 * signs batches and maintains a verified read model of the cards.
 */
package health.countersign.member;
