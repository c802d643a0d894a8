/** Carries out a patient's restrictions by removing excluded parties from a card, and by restoring them later. */
package health.countersign.member.restriction;
