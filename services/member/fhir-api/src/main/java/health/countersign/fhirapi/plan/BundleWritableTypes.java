package health.countersign.fhirapi.plan;

import health.countersign.domain.Section;
import health.countersign.member.billing.LimitedWriterCheck;
import health.countersign.member.identity.LocalMember;
import health.countersign.rules.resource.ResourceSectionTable;

/**
 * The supported types that an organization may write in a Bundle. A Bundle with medical entries is a copy of a record
 * that each organization imports its own part of, so it must not make a hospital bill.
 */
public record BundleWritableTypes(LocalMember self, boolean hasMedicalEntries) implements WritableTypes {
    public static BundleWritableTypes of(LocalMember self, BundleRequest request) {
        ResourceSectionTable table = ResourceSectionTable.r4();
        return new BundleWritableTypes(
                self,
                request.entries().stream()
                        .anyMatch(entry ->
                                table.supports(entry.type()) && table.sectionOf(entry.type()) == Section.MEDICAL));
    }

    @Override
    public boolean includes(String type) {
        return hasMedicalEntries ? self.writes(ResourceSectionTable.r4().sectionOf(type)) : isWritableAlone(type);
    }

    @Override
    public boolean needsSeparateRequest(String type) {
        return !includes(type) && isWritableAlone(type);
    }

    private boolean isWritableAlone(String type) {
        return new LimitedWriterCheck(self.epoch(), self.id()).mayWrite(type);
    }
}
