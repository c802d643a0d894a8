package health.countersign.member.report;

import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.ledger.CardTable.PartyCount;
import java.util.ArrayList;
import java.util.List;

/**
 * The cards on which a proposed amendment to the consortium document would leave a section without writers. After the
 * amendment, no organization could write to {@code section} on these cards.
 *
 * @param count the number of such cards in the whole consortium
 * @param cards the affected cards that have this organization as a party, up to a fixed limit
 */
public record CardsBlockedByAmendment(Section section, long count, List<CardId> cards) {
    private static final int MAX_NAMED = 100;

    public CardsBlockedByAmendment {
        cards = List.copyOf(cards);
    }

    /**
     * Finds the cards on which a section is writable before the amendment but not after it. Returns one result for each
     * affected section.
     */
    public static List<CardsBlockedByAmendment> of(SqlSession session, OrganizationId self, Epoch before, Epoch after) {
        CardTable parties = new CardTable(session);
        List<PartyCount> all = parties.countByParties();
        List<CardsBlockedByAmendment> impacts = new ArrayList<>();
        for (Section section : Section.values()) {
            List<PartyCount> groups = all.stream()
                    .filter(partyCount -> before.canBeWritten(section, partyCount.parties())
                            && !after.canBeWritten(section, partyCount.parties()))
                    .toList();
            List<CardId> own = groups.stream()
                    .filter(partyCount -> before.isParty(partyCount.parties(), self))
                    .flatMap(partyCount -> parties.cards(partyCount.parties(), MAX_NAMED).stream())
                    .limit(MAX_NAMED)
                    .toList();
            if (!groups.isEmpty()) {
                impacts.add(new CardsBlockedByAmendment(
                        section, groups.stream().mapToLong(PartyCount::cards).sum(), own));
            }
        }
        return impacts;
    }
}
