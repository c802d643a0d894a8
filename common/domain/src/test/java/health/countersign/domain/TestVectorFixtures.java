package health.countersign.domain;

import health.countersign.domain.ReviewResponse.Approval;
import health.countersign.domain.ReviewResponse.Refusal;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the domain objects whose encodings are recorded in the test vectors. */
final class TestVectorFixtures {
    static final CardId CARD = new CardId("7c9e6679-7425-40de-944b-e07fc1f90ae7");
    static final ConsortiumVersion CONSORTIUM = new ConsortiumVersion("laptop", 1);
    static final List<ReviewFinding> REMARKS =
            List.of(new ReviewFinding("outside-encounter", "/entries/0/effectiveDateTime"));
    static final List<ReviewFinding> REASONS = List.of(ReviewFinding.of("unknown-requirement"));
    static final OrganizationId CLINIC = new OrganizationId("clinic");
    static final OrganizationId INSURER = new OrganizationId("insurer");

    private TestVectorFixtures() {}

    static String hex(String pair, int bytes) {
        return pair.repeat(bytes);
    }

    static byte[] filled(int value, int bytes) {
        byte[] array = new byte[bytes];
        Arrays.fill(array, (byte) value);
        return array;
    }

    static Header header() {
        return new Header(
                CONSORTIUM,
                CARD,
                Section.MEDICAL,
                new OrganizationId("hospital-a"),
                Parties.ALL,
                List.of(
                        new Touch(new TouchKey(hex("00", 16)), Optional.empty()),
                        new Touch(new TouchKey(hex("0f", 16)), Optional.of(new ChangeId(hex("ab", 32))))),
                List.of(new ChangeId(hex("cd", 32))),
                new Digest(hex("11", 32)),
                new ContentReference(new Digest(hex("22", 32)), new KeyId(hex("33", 32))),
                "all(any(role:medical), any(role:billing, role:insurance))",
                Instant.ofEpochMilli(1767225600000L),
                new Nonce(hex("44", 16)),
                HeaderExtensions.NONE);
    }

    static Header claimHeader(Relationship relationship) {
        List<Touch> touches = List.of(
                new Touch(new TouchKey(hex("00", 16)), Optional.empty()),
                new Touch(relationship.touchKey(CARD), Optional.of(new ChangeId(hex("ab", 32)))));
        RestrictedAudience audience = new RestrictedAudience(
                Confidentiality.NORMAL, relationship.sides(), new KeyId(hex("77", 32)), new KeyId(hex("33", 32)));
        Map<String, Object> tree = header().tree();
        tree.putAll(Map.of("v", 4L, "section", "billing", "touches", JsonTrees.list(touches, Touch::tree)));
        tree.putAll(Map.of("audience", audience.tree(), "relationship", relationship.tree()));
        return Header.of(tree);
    }

    static Batch batch() {
        Proposal proposal = new Proposal(header(), Signature.of(filled(1, 64)));
        Approval approval =
                new Approval(proposal.id(), CLINIC, ReviewScope.CONTENT, REMARKS, Signature.of(filled(2, 64)));
        Refusal refusal = new Refusal(proposal.id(), INSURER, REASONS, Signature.of(filled(3, 64)));
        Refusal late = new Refusal(new ChangeId(hex("cd", 32)), INSURER, REASONS, Signature.of(filled(4, 64)));
        return new Batch(
                CONSORTIUM,
                2,
                7,
                hex("66", 32),
                1,
                List.of(new EndorsedChange(proposal, List.of(approval), List.of(refusal))),
                List.of(late));
    }
}
