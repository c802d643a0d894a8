/**
 * Tools with which administrators draft, review and sign amendments (updates of the consortium's members, keys and
 * policies). Signing uses offline keys that no service holds. Input from a service or a file is not trusted: it is
 * verified by following the consortium's history from its first version. Errors are reported as {@link
 * health.countersign.consortium.founding.FoundingException}.
 */
package health.countersign.consortium.amendment;
