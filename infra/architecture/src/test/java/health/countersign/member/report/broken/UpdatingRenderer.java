package health.countersign.member.report.broken;

import health.countersign.member.readmodel.ChangeApplier;

/** Violates, on purpose, the rule that reports do not use the classes that update the read model. */
public final class UpdatingRenderer {
    ChangeApplier applier;
}
