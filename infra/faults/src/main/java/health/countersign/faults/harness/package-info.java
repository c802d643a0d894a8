/** The system under test, a consortium with two replicas of every program, and the injectors of faults and losses. */
package health.countersign.faults.harness;
