package health.countersign.lab.attack;

import health.countersign.client.Change;

/**
 * A simulated attack that submits a claim for a visit that never happened. A claim needs proof that its visit was
 * committed. The attacker forges that proof by altering the proof of a real visit.
 */
final class PhantomClaimAttack extends Attack {
    PhantomClaimAttack() {
        super(
                "a claim for care that never happened",
                "a claim bills a fictitious visit, and its proof of that visit is an altered copy of a"
                        + " real visit's proof",
                "the claim is refused because the visit that it bills was never committed");
    }

    @Override
    Result run(AttackToolkit context) throws Exception {
        TargetCard victim = context.victim();
        String visit = FhirSamples.id();
        Change claim = Change.of("billing")
                .entry(FhirSamples.claim(FhirSamples.id(), victim.patient(), visit))
                .citation(CitationForger.withId(victim.visitCitation(), visit));
        return context.expectFailure(context.clients()
                .submit(context.roles().billing(), victim.card().value(), claim));
    }
}
