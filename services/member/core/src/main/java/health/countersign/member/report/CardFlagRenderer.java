package health.countersign.member.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.Section;
import health.countersign.member.access.PrivacyNotice;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.importgap.ImportGapFinder;
import health.countersign.rules.resource.ResourceSectionTable;
import health.countersign.store.ErasureTable;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.ImportGap;
import health.countersign.store.erased.ErasedCopyTable;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.ledger.MissingContentTable;
import health.countersign.store.ledger.PartialCardTable;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Renders the flags of a card, which tell a caller why the card may be incomplete. */
record CardFlagRenderer(LocalMember self, ResourceAccessPolicy access) {
    ArrayNode render(CardId card, Set<CardId> linked) {
        SqlSession session = access.session();
        ArrayNode flags = JsonNodeFactory.instance.arrayNode();
        Stream.concat(
                        new PartialCardTable(session).of(card).stream(),
                        self.hasLeft() ? Stream.of(PartialCardTable.Cause.NO_LONGER_PARTY) : Stream.empty())
                .distinct()
                .forEach(cause -> flags.addObject().put("code", cause.wire()));
        for (CommittedChangeTable.StoredViolation violation : new CommittedChangeTable(session).violations(card)) {
            ObjectNode flag = flags.addObject().put("code", violation.code());
            violation.change().ifPresent(change -> flag.put("change", change.hex()));
            flag.put("transaction", violation.position().transaction());
        }
        new ErasureTable(session)
                .of(card)
                .forEach(erased -> flags.addObject()
                        .put("code", "erased")
                        .put("section", erased.section().wire())
                        .put("change", erased.change().hex()));
        if (new ErasedCopyTable(session).isErased(card)) {
            flags.addObject().put("code", "own-copy-erased");
        }
        flags.addAll(CardJsonRenderer.flags(new MissingContentTable(session)
                .of(card).stream().filter(access::reports).toList()));
        if (access.allowsPatientOf(card)) {
            flags.addAll(CardJsonRenderer.identityFlags(session, List.of(card)));
        }
        addPrivacyFlags(flags, card, linked);
        if (self.reads(Section.MEDICAL)) {
            new ImportGapFinder(access).of(card).forEach(gap -> addGap(flags, card, gap));
        }
        return flags;
    }

    private static void addGap(ArrayNode flags, CardId card, ImportGap gap) {
        ObjectNode flag = flags.addObject()
                .put("code", ImportGapFinder.CODE)
                .put("message", ImportGapFinder.message(gap))
                .put("card", card.value())
                .put("gap", gap.id().hex());
        if (ResourceSectionTable.r4().supports(gap.type())) {
            flag.put("type", gap.type());
        }
        if (!gap.title().isEmpty()) {
            flag.put("title", gap.title());
        }
    }

    private void addPrivacyFlags(ArrayNode flags, CardId card, Set<CardId> linked) {
        Consumer<PrivacyNotice> add =
                notice -> flags.addObject().put("code", notice.code()).put("message", notice.message());
        PrivacyNotice.ofLock(access, card).ifPresent(add);
        PrivacyNotice.ofPause(access, self.epoch(), card).ifPresent(add);
        if (access.isScopeLimited(card)) {
            flags.addObject().put("code", "scope-limited");
        } else if (self.reads(Section.MEDICAL)) {
            PrivacyNotice.ofWithheld(access, linked).ifPresent(add);
        }
    }
}
