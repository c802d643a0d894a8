/**
 * Submits changes for review. This package determines a change's touches and dependencies, and then encrypts and signs
 * the change. It stores the signed bytes and publishes exactly those bytes to Kafka.
 */
package health.countersign.member.submit;
