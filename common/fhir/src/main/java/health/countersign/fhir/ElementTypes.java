package health.countersign.fhir;

import java.util.Optional;

/** Looks up the data types that FHIR R4 defines for the elements of resources. */
public final class ElementTypes {
    private ElementTypes() {}

    /**
     * Returns the type of a JSON field, such as {@code dateTime}, {@code Quantity} or {@code Dosage.doseAndRate}.
     *
     * @param owner a resource type, or a type that this method has returned
     * @return empty if the owner has no such field, or if the field holds a resource
     */
    public static Optional<String> of(String owner, String field) {
        return Optional.ofNullable(StructureValidator.r4().structure(owner))
                .map(structure -> structure.field(field))
                .map(FieldDefinition::type)
                .flatMap(type -> Optional.ofNullable(type.primitive())
                        .map(Primitive::fhirName)
                        .or(() -> Optional.ofNullable(type.structure()).map(TypeDefinition::name)));
    }
}
