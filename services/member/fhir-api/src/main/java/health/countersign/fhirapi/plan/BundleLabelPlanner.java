package health.countersign.fhirapi.plan;

import health.countersign.member.label.EntryWrite;
import health.countersign.member.label.LabelEffect;
import health.countersign.member.label.LabelSpreader;
import health.countersign.rules.resource.SecurityLabels;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Applies the effects of confidentiality labels to the planned writes. This is the last step of planning a Bundle. */
record BundleLabelPlanner(LabelSpreader spreader, BundlePlanningWorkspace plans, EntryWriteDecider decisions) {

    /**
     * Updates the writes in place, and returns the effects of those that remain.
     *
     * @param inherited the indexes of the writes that have inherited their label
     * @param isRetry whether the decisions are those of an earlier attempt, and must stay as they are
     */
    Map<Integer, LabelEffect> apply(
            Map<Integer, RequestedResourceWrite> writes, Set<Integer> inherited, boolean isRetry) {
        Map<Integer, EntryWrite> entries = new TreeMap<>();
        writes.forEach((index, write) -> entries.put(
                index,
                new EntryWrite(
                        write.card(),
                        write.entry(),
                        write.resource(),
                        write.base().isPresent(),
                        inherited.contains(index))));
        Map<Integer, LabelEffect> effects = new TreeMap<>(spreader.spread(entries, plans.disclosedCards()));
        effects.forEach((index, effect) -> effect.replacement().ifPresent(entry -> {
            RequestedResourceWrite sent = writes.get(index);
            writes.put(
                    index, new RequestedResourceWrite(sent.card(), sent.opens(), entry, entry.resource(), sent.base()));
            if (!isRetry
                    && effect.companions().isEmpty()
                    && decisions.skipIfUnchanged(
                            plans.get(index), writes.get(index).resource())) {
                writes.remove(index);
            }
        }));
        boolean writesRestricted = writes.values().stream()
                .anyMatch(write -> SecurityLabels.of(write.resource()).isPresent());
        effects.forEach((index, effect) -> {
            if (effect.contained()) {
                EntryPlanState provider = plans.get(index);
                provider.decision = provider.decision.map(
                        decision -> decision.withResponse(BundleResponseEntryBuilder.contained(writesRestricted)));
            } else if (!effect.notices().isEmpty()) {
                plans.disclosedCards().add(entries.get(index).card());
            }
        });
        writes.keySet()
                .removeIf(index -> plans.get(index).finalDecision().response().isPresent());
        effects.keySet().retainAll(writes.keySet());
        return effects;
    }
}
