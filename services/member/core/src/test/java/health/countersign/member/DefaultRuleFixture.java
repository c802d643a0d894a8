package health.countersign.member;

import health.countersign.member.card.ParsedEntryCache;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.submit.ProposalSigner;
import health.countersign.member.submit.SecurityLabelPolicy;
import health.countersign.rules.RuleSet;
import health.countersign.rules.RuleSettings;
import health.countersign.rules.rule.SharedRuleCatalog;
import java.time.Instant;
import java.time.InstantSource;

/** The review rules of all members of an {@link InMemoryConsortium}, and a signer that applies them. */
public final class DefaultRuleFixture {
    private DefaultRuleFixture() {}

    public static RuleSet rules() {
        RuleSettings settings = RuleSettings.defaults();
        return RuleSet.of(settings, SharedRuleCatalog.all(settings));
    }

    static ProposalSigner signer(LocalMember self, ParsedEntryCache resources) {
        return signer(self, resources, InstantSource.fixed(InMemoryConsortium.NOW));
    }

    static ProposalSigner signer(LocalMember self, ParsedEntryCache resources, InstantSource now) {
        return new ProposalSigner(self, resources, new SecurityLabelPolicy(rules()), now, () -> Instant.EPOCH);
    }
}
