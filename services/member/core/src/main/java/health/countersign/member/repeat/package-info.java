/** Gives the label of a restricted entry to other entries and documents that repeat its fact. */
package health.countersign.member.repeat;
