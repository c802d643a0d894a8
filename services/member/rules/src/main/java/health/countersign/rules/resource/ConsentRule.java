package health.countersign.rules.resource;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One provision of a Consent, reduced to what Countersign can enforce: who is denied the whole record, or is excepted
 * from a denial, during which period.
 *
 * @param denies whether the recipients are denied; otherwise they are excepted from the enclosing denial
 * @param recipients member ids, {@link #LATER_MEMBERS}, and guardians' subjects after {@link #GUARDIAN}
 * @param until the end of the period, exclusive
 * @param stricter whether the rule withholds more than its provision
 */
record ConsentRule(
        boolean denies,
        Set<String> recipients,
        Instant from,
        Instant until,
        boolean stricter,
        List<ConsentRule> nested) {

    /** Stands for the organizations that are not members yet. */
    static final String LATER_MEMBERS = "*";

    static final String GUARDIAN = "guardian:";

    /** The prefix of a recipient that is a site. */
    static final String SITE = "site:";

    /** Returns the recipients that this rule and its nested rules deny. A denial wins over an exception beside it. */
    Set<String> deniedAt(Instant time) {
        Set<String> denied = new HashSet<>();
        if (denies && isInEffect(time)) {
            denied.addAll(recipients);
            nested.forEach(rule -> denied.removeAll(rule.exceptedAt(time)));
        }
        nested.forEach(rule -> denied.addAll(rule.deniedAt(time)));
        return denied;
    }

    private Set<String> exceptedAt(Instant time) {
        Set<String> excepted = new HashSet<>();
        if (!denies && isInEffect(time)) {
            excepted.addAll(recipients);
            nested.forEach(rule -> excepted.addAll(rule.exceptedAt(time)));
        }
        return excepted;
    }

    private boolean isInEffect(Instant time) {
        return !time.isBefore(from) && time.isBefore(until);
    }

    ConsentRule asStricter() {
        return new ConsentRule(denies, recipients, from, until, true, nested);
    }

    /** Returns this rule and all rules below it. */
    Stream<ConsentRule> flatten() {
        return Stream.concat(Stream.of(this), nested.stream().flatMap(ConsentRule::flatten));
    }
}
