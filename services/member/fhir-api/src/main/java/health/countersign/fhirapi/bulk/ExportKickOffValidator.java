package health.countersign.fhirapi.bulk;

import health.countersign.fhirapi.group.GroupCardFinder;
import health.countersign.fhirapi.search.OrganizationDataVisibility;
import health.countersign.fhirapi.search.SearchWarning;
import health.countersign.fhirapi.search.SearchWarningFinder;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.rules.resource.ResourceSectionTable;
import health.countersign.store.bulk.ExportJob;
import health.countersign.store.engine.SqlSession;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks a kick-off request against the rights of its client, and determines the resource types to export. */
record ExportKickOffValidator(SqlSession session, ExportClient client) {
    /**
     * Returns the request in the form in which it is stored.
     *
     * @throws ProblemException with status 400 for a purpose with free text, 403 if the client may not read a
     *     requested type, or 404 for an unknown Group
     */
    ExportJob.KickOff validate(ExportRequest request, Optional<String> purpose) {
        if (purpose.filter(text -> !PurposeOfUseParser.code(text).equals(text)).isPresent()) {
            throw Problems.malformed("X-Purpose-Of-Use of an export must be an HL7 PurposeOfUse code without free"
                    + " text, such as HOPERAT, because it appears in the audit log of every exported patient.");
        }
        ResourceAccessPolicy access = client.access(session);
        OrganizationDataVisibility visibility = client.visibility();
        request.types().forEach(access::require);
        request.types().forEach(visibility::require);
        List<String> inScope = ResourceSectionTable.r4().types().stream()
                .filter(type -> request.types().isEmpty() || request.types().contains(type))
                .filter(access::allows)
                .toList();
        List<String> types = inScope.stream()
                .filter(type ->
                        visibility.reads().test(ResourceSectionTable.r4().sectionOf(type)))
                .toList();
        if (types.isEmpty()) {
            throw Problems.forbidden("The token's system scopes cover no resource type that this organization reads.");
        }
        request.group().ifPresent(new GroupCardFinder(session)::require);
        List<SearchWarning> warnings = new ArrayList<>(request.ignored());
        warnings.addAll(new SearchWarningFinder(session, access, visibility).ofExportedTypes(inScope));
        return new ExportJob.KickOff(
                client.caller().subject(), request.url(), types, purpose, ExportWarnings.outcome(warnings));
    }
}
