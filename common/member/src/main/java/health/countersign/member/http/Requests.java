package health.countersign.member.http;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.LeafField;
import health.countersign.domain.OrganizationId;
import health.countersign.member.review.resource.FhirReference;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.Bearer;
import health.countersign.platform.http.Problems;
import io.vertx.ext.web.RoutingContext;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What requests at these endpoints say. */
public final class Requests {
    private static final Pattern WAIT = Pattern.compile("(?:^|[,;\\s])wait=(\\d{1,3})(?:$|[,;\\s])");
    private static final int LONGEST_WAIT_SECONDS = 25;
    private static final int PAGE = 100;
    private static final int LONGEST_REASON = 200;
    static final int MOST = 999;

    private Requests() {}

    static CardId card(RoutingContext context) {
        try {
            return new CardId(context.pathParam("card"));
        } catch (IllegalArgumentException e) {
            throw Problems.notFound().exception();
        }
    }

    static ChangeId change(RoutingContext context) {
        try {
            return new ChangeId(context.pathParam("change"));
        } catch (IllegalArgumentException e) {
            throw Problems.notFound().exception();
        }
    }

    /** Whoever is named wrongly is no member. */
    static OrganizationId organization(RoutingContext context) {
        try {
            return new OrganizationId(context.pathParam("organization"));
        } catch (IllegalArgumentException e) {
            throw Problems.notFound().exception();
        }
    }

    /** A caller of this organization itself; others are not told what is here. */
    static Caller own(RoutingContext context, String scope, OrganizationId self) {
        Caller caller = Bearer.caller(context, scope);
        if (!caller.organization().equals(self)) {
            throw Problems.forbidden("Only callers of " + self + " may use this service.")
                    .exception();
        }
        return caller;
    }

    /** How long the caller would wait for a final answer ({@code Prefer: wait=…}, RFC 7240), in milliseconds. */
    public static long waitMillis(RoutingContext context) {
        String prefer = context.request().getHeader("prefer");
        Matcher matcher = WAIT.matcher(prefer == null ? "" : prefer);
        return matcher.find() ? 1_000L * Math.min(LONGEST_WAIT_SECONDS, Integer.parseInt(matcher.group(1))) : 0;
    }

    /** The number of the last reading that the caller has seen. */
    static long afterNumber(RoutingContext context) {
        String after = context.request().getParam("after");
        if (after != null && !after.matches("\\d{1,18}")) {
            throw Problems.malformed("'after' must be the number of a read.").exception();
        }
        return after == null ? 0 : Long.parseLong(after);
    }

    /** How many reads there are before those that the caller has seen. */
    static Optional<Long> earlier(RoutingContext context) {
        Optional<String> earlier = Optional.ofNullable(context.request().getParam("earlier"));
        if (earlier.filter(count -> !count.matches("\\d{1,18}")).isPresent()) {
            throw Problems.malformed("'earlier' must be a number of reads.").exception();
        }
        return earlier.map(Long::valueOf);
    }

    static Optional<CardId> after(RoutingContext context) {
        try {
            return Optional.ofNullable(context.request().getParam("after")).map(CardId::new);
        } catch (IllegalArgumentException e) {
            throw Problems.malformed("'after' must be the id of a card.").exception();
        }
    }

    static Optional<ChangeId> afterChange(RoutingContext context) {
        try {
            return Optional.ofNullable(context.request().getParam("after")).map(ChangeId::new);
        } catch (IllegalArgumentException e) {
            throw Problems.malformed("'after' must be the id of a change.").exception();
        }
    }

    static Optional<String> afterTransaction(RoutingContext context) {
        Optional<String> after = Optional.ofNullable(context.request().getParam("after"));
        if (after.filter(id -> !id.matches("[0-9a-f]{64}")).isPresent()) {
            throw Problems.malformed("'after' must be the id of a transaction.").exception();
        }
        return after;
    }

    static int limit(RoutingContext context) {
        String limit = context.request().getParam("limit");
        if (limit == null) {
            return PAGE;
        }
        if (!limit.matches("[1-9]\\d{0,2}")) {
            throw Problems.malformed("'limit' must be between 1 and 999.").exception();
        }
        return Integer.parseInt(limit);
    }

    /** The visit for which a claim needs a citation; released callers do not say it. */
    static Optional<FhirReference> visit(RoutingContext context) {
        Optional<FhirReference> visit =
                Optional.ofNullable(context.request().getParam("encounter")).map(FhirReference::of);
        if (visit.filter(named -> !named.isLocal()
                        || named.type()
                                .filter(type -> !type.equals("Encounter"))
                                .isPresent())
                .isPresent()) {
            throw Problems.malformed("'encounter' must be a reference within the card, such as Encounter/123.")
                    .exception();
        }
        return visit;
    }

    /** Why the caller asks, in its own words; empty if it does not say. */
    static Optional<String> reason(RoutingContext context) {
        Optional<String> reason = Optional.ofNullable(context.request().getParam("reason"))
                .map(String::strip)
                .filter(text -> !text.isEmpty());
        if (reason.filter(text -> text.length() > LONGEST_REASON || text.chars().anyMatch(Character::isISOControl))
                .isPresent()) {
            throw Problems.malformed("'reason' must be one line of at most " + LONGEST_REASON + " characters.")
                    .exception();
        }
        return reason;
    }

    /** The leaves that a citation should open; without a wish what names the entry and says what and when. */
    static Set<LeafField> fields(RoutingContext context) {
        String wished = context.request().getParam("fields");
        if (wished == null || wished.isBlank()) {
            return EnumSet.complementOf(EnumSet.of(LeafField.CONTENT));
        }
        try {
            Set<LeafField> fields = EnumSet.of(LeafField.TYPE, LeafField.ID);
            for (String field : wished.split(",", -1)) {
                fields.add(LeafField.of(field.strip()));
            }
            return fields;
        } catch (IllegalArgumentException e) {
            throw Problems.malformed("'fields' must be any of content, type, id, code, period, encounter, patient.")
                    .exception();
        }
    }
}
