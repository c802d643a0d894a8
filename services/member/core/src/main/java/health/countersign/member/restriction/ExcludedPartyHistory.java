package health.countersign.member.restriction;

import health.countersign.domain.Epoch;
import health.countersign.domain.Handover;
import health.countersign.domain.Header;
import health.countersign.domain.HistoryScope;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.domain.SharingRestriction;
import health.countersign.domain.TouchKey;
import health.countersign.member.card.CardRestrictions;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a card's ledger history says about the parties that were removed because the patient excluded them. It is
 * computed from headers alone, so all parties get the same result.
 */
final class ExcludedPartyHistory {

    private final Epoch epoch;
    private final Map<TouchKey, SharingRestriction> restrictions = new HashMap<>();
    private final Set<OrganizationId> removed = new HashSet<>();
    private final Map<TouchKey, Set<OrganizationId>> addedByOptOut = new HashMap<>();
    private final Set<OrganizationId> addedWithoutHistory = new HashSet<>();
    private boolean historyWithheld;

    /** Reads the headers of a card's committed changes, in ledger order. */
    ExcludedPartyHistory(Epoch epoch, Stream<Header> headers) {
        this.epoch = epoch;
        headers.forEach(this::apply);
    }

    /** Returns the organizations that were removed while they were excluded, and have not been parties since. */
    Set<OrganizationId> removed() {
        return Set.copyOf(removed);
    }

    /**
     * Returns whether a handover that restores a party may share the card's history. It may not if the history would
     * reach an organization that was deliberately added without it. Under a sharing term, the history goes only to the
     * added parties, and otherwise to all.
     */
    boolean mayShareHistory(OrganizationId restored) {
        return epoch.sharing().isPresent() ? !addedWithoutHistory.contains(restored) : !historyWithheld;
    }

    /** Returns the organizations whose handover was approved before an opt-out, but committed after it. */
    Set<OrganizationId> addedDespite(CardRestrictions current) {
        return current.all().stream()
                .flatMap(stored -> addedByOptOut.getOrDefault(stored.terms().touch(), Set.of()).stream())
                .collect(Collectors.toSet());
    }

    private void apply(Header header) {
        if (header.erases().contains(Section.CONSENT)) {
            // The erasure ends the restrictions, but it does not say that the patient wants the organizations back.
            restrictions.clear();
            removed.clear();
        }
        header.touches().forEach(touch -> restrictions.remove(touch.key()));
        addedByOptOut.keySet().retainAll(restrictions.keySet());
        header.restrictions().forEach(restriction -> restrictions.put(restriction.touch(), restriction));
        header.handover().ifPresent(handover -> {
            if (epoch.at(header.consortium()).flatMap(Epoch::sharing).isPresent()) {
                noteOptOuts(header, handover);
            }
            noteHistory(header, handover);
            apply(header.parties(), handover);
        });
    }

    private void noteOptOuts(Header header, Handover handover) {
        restrictions.values().stream()
                .filter(restriction ->
                        restriction.isOptOut() && restriction.from().isBefore(header.deadline()))
                .forEach(optOut -> handover.parties().stream()
                        .filter(party -> !epoch.isParty(header.parties(), party))
                        .forEach(addedByOptOut.computeIfAbsent(optOut.touch(), _ -> new HashSet<>())::add));
    }

    private void noteHistory(Header header, Handover handover) {
        for (OrganizationId party : handover.parties()) {
            if (HistoryScope.granted(epoch, header, party) != HistoryScope.IDENTITY) {
                addedWithoutHistory.remove(party);
            } else if (!epoch.isParty(header.parties(), party)) {
                addedWithoutHistory.add(party);
            }
        }
    }

    private void apply(Parties before, Handover handover) {
        for (OrganizationId party : handover.parties()) {
            if (removed.remove(party)) {
                // These restrictions have expired. They must not explain a later removal of the same organization.
                restrictions
                        .values()
                        .removeIf(restriction -> restriction.excluded().contains(party));
            }
        }
        epoch.members(before).stream()
                .filter(party -> !handover.parties().contains(party))
                .filter(party -> restrictions.values().stream()
                        .anyMatch(restriction -> restriction.excluded().contains(party)))
                .forEach(removed::add);
        boolean adds = handover.parties().stream().anyMatch(party -> !epoch.isParty(before, party));
        historyWithheld = !handover.history() && (historyWithheld || adds);
    }
}
