/**
 * The consortium under test, with two replicas of every program, and the classes that inject faults and data losses
 * into it.
 */
package health.countersign.faults.harness;
