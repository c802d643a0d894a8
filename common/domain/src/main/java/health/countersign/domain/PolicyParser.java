package health.countersign.domain;

import health.countersign.domain.EndorsementPolicy.Member;
import health.countersign.domain.EndorsementPolicy.Quorum;
import health.countersign.domain.EndorsementPolicy.QuorumOf;
import health.countersign.domain.EndorsementPolicy.WithRole;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses endorsement policies. A policy has at most {@value #MAX_LENGTH} characters and three levels of nested lists.
 *
 * <pre>
 * policy = organization | list
 * list   = ("all" | "any" | n "of") "(" part {"," part} ")"
 * part   = policy | "role:" role
 * </pre>
 */
public final class PolicyParser {
    /** The maximum length of a policy. Longer strings are rejected without being parsed. */
    public static final int MAX_LENGTH = 4096;

    private static final int MAX_DEPTH = 3;
    private static final Pattern TOKEN = Pattern.compile("\\s*([(),]|role:[a-z0-9-]+|[a-z0-9-]+)");

    private final List<String> tokens;
    private int next;

    private PolicyParser(List<String> tokens) {
        this.tokens = tokens;
    }

    /** Parses a policy. Throws {@link IllegalArgumentException} if the string is not a valid policy. */
    public static EndorsementPolicy parse(String text) {
        PolicyParser parser = new PolicyParser(tokens(text));
        EndorsementPolicy policy = parser.policy(1);
        if (parser.next != parser.tokens.size()) {
            throw new IllegalArgumentException("unexpected text after the end of the policy");
        }
        if (policy.text().length() > MAX_LENGTH) {
            throw new IllegalArgumentException(
                    "the policy exceeds the limit of " + MAX_LENGTH + " characters in its canonical form");
        }
        return policy;
    }

    private static List<String> tokens(String text) {
        if (text.length() > MAX_LENGTH) {
            throw new IllegalArgumentException("the policy exceeds the limit of " + MAX_LENGTH + " characters");
        }
        List<String> tokens = new ArrayList<>();
        Matcher matcher = TOKEN.matcher(text);
        int at = 0;
        while (at < text.length() && matcher.find(at) && matcher.start() == at) {
            tokens.add(matcher.group(1));
            at = matcher.end();
        }
        if (!text.substring(at).isBlank()) {
            throw new IllegalArgumentException("the policy has an unexpected character at offset " + at);
        }
        return tokens;
    }

    private EndorsementPolicy policy(int depth) {
        String word = take();
        if ((word.equals("all") || word.equals("any")) && nextIs("(")) {
            return list(word.equals("all") ? Quorum.ALL : Quorum.ANY, depth);
        }
        if (nextIs("of")) {
            next++;
            return list(Quorum.atLeast(Integer.parseInt(word)), depth);
        }
        return new Member(new OrganizationId(word));
    }

    private EndorsementPolicy list(Quorum quorum, int depth) {
        if (depth > MAX_DEPTH) {
            throw new IllegalArgumentException(
                    "lists in a policy must not be nested more than " + MAX_DEPTH + " levels deep");
        }
        expect("(");
        List<EndorsementPolicy> parts = new ArrayList<>();
        parts.add(part(depth));
        while (nextIs(",")) {
            next++;
            parts.add(part(depth));
        }
        expect(")");
        return new QuorumOf(quorum, parts);
    }

    private EndorsementPolicy part(int depth) {
        if (next < tokens.size() && tokens.get(next).startsWith("role:")) {
            return new WithRole(new Role(take().substring("role:".length())));
        }
        return policy(depth + 1);
    }

    private boolean nextIs(String token) {
        return next < tokens.size() && tokens.get(next).equals(token);
    }

    private void expect(String token) {
        if (!take().equals(token)) {
            throw new IllegalArgumentException("expected '" + token + "' in the policy");
        }
    }

    private String take() {
        if (next == tokens.size()) {
            throw new IllegalArgumentException("unexpected end of the policy");
        }
        return tokens.get(next++);
    }
}
