/** The review rules for claims, responses, payments and prior authorizations, and the keys that prevent duplicates. */
package health.countersign.rules.billing;
