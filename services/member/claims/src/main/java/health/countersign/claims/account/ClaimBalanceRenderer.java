package health.countersign.claims.account;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.accounts.account.ClaimSummary;
import health.countersign.accounts.account.Debtor;
import health.countersign.accounts.claim.ClaimIndex;
import health.countersign.claims.authorization.AuthorizationFlags;
import health.countersign.claims.authorization.PatientAuthorizations;
import health.countersign.claims.patient.BlockedPaymentDetector;
import health.countersign.claims.patient.PatientClaims;
import health.countersign.domain.CardId;
import health.countersign.domain.Section;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.report.EntryFieldSource;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Adds the state, the balances and the authorization findings of each claim to the JSON of its card. */
public record ClaimBalanceRenderer(LocalMember self) implements EntryFieldSource {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final String CLAIM = "Claim";

    @Override
    public Map<String, ObjectNode> fields(ResourceAccessPolicy access, CardId card) {
        Map<String, ObjectNode> fields = new HashMap<>();
        if (!access.allows(CLAIM, card)
                || !access.lists(card)
                || new ResourceRepository(access.session()).count(card, CLAIM) == 0) {
            return fields;
        }
        PatientClaims claims = PatientClaims.of(self.epoch(), access, card);
        // Hidden or missing entries could make a state wrong.
        boolean hasAllEntries = claims.isComplete()
                && self.reads(Section.INSURANCE)
                && ClaimIndex.TYPES.stream().allMatch(type -> access.allows(type, card));
        AuthorizationFlags flags = new PatientAuthorizations(self, access.session(), claims).checkBills();
        BlockedPaymentDetector payments = new BlockedPaymentDetector(self, access);
        for (JsonNode claim : claims.on(card)) {
            CurrentResourceVersion entry = claims.entry(claim);
            boolean showsState = hasAllEntries && !payments.mayBeOutdated(entry);
            ObjectNode own = claims.book()
                    .summary(claim)
                    .filter(summary -> showsState)
                    .map(ClaimBalanceRenderer::accountFields)
                    .orElseGet(JSON::objectNode);
            Optional.ofNullable(claims.replacements().get(entry.name()))
                    .map(claims.entries()::get)
                    .ifPresent(later -> own.put(
                            "replacedBy",
                            later.card().equals(card) ? CLAIM + "/" + later.id() : later.globalReference()));
            if (showsState && !flags.onBill(entry.name()).isEmpty()) {
                own.set("claimFindings", AuthorizationFlags.codes(flags.onBill(entry.name())));
            }
            fields.put(CLAIM + "/" + entry.id(), own);
        }
        return fields;
    }

    private static ObjectNode accountFields(ClaimSummary account) {
        ObjectNode fields = JSON.objectNode().put("claimState", account.state().wire());
        putMoney(fields.putObject("claimPaid"), account.paid(), account.currency());
        ObjectNode balances = fields.putObject("claimBalances");
        Stream.of(Debtor.Kind.values())
                .filter(kind -> account.balance(kind).signum() != 0)
                .forEach(kind -> putMoney(
                        balances.putObject(kind.name().toLowerCase(Locale.ROOT)),
                        account.balance(kind),
                        account.currency()));
        return fields;
    }

    private static void putMoney(ObjectNode money, BigDecimal value, String currency) {
        money.put("value", value);
        if (!currency.isEmpty()) {
            money.put("currency", currency);
        }
    }
}
