/**
 * Code that is inserted into the bytecode of the programs under test. It crashes them at named places (kill points) and
 * shifts their clocks.
 */
package health.countersign.faults.agent;
