package health.countersign.gateway.hl7v2.map;

import health.countersign.gateway.hl7v2.wire.Hl7Error;

/**
 * A warning of a mapper, with the facts from which {@link WarningClassifier} decides whether it needs a person.
 *
 * @param error the warning as the acknowledgment has it, without patient data
 * @param missingType the resource type of a clinical entry that was not stored at all, or an empty string
 * @param subject a phrase that names the affected entry, if the error's location does not lead to it. It can contain
 *     patient data.
 */
record MappingWarning(Hl7Error error, Kind kind, String missingType, String subject) {
    enum Kind {
        ROUTINE,
        /** A value was omitted. Its field determines whether that needs attention. */
        OMITTED_VALUE,
        ATTENTION
    }

    MappingWarning(Hl7Error error, Kind kind) {
        this(error, kind, "", "");
    }

    static MappingWarning notStored(String type, Hl7Error error) {
        return new MappingWarning(error, Kind.ATTENTION, type, "");
    }
}
