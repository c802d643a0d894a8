/**
 * Tools with which administrators draft, review and sign amendments (updates of the consortium's members, keys and
 * policies). Signing uses offline keys that no service holds. All input from a service or a file is verified starting
 * from the consortium's first version. Errors are reported as {@link
 * health.countersign.consortium.founding.FoundingException}.
 */
package health.countersign.consortium.amendment;
