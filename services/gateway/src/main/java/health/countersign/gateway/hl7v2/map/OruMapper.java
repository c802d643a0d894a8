package health.countersign.gateway.hl7v2.map;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.hl7v2.wire.Hl7Error;
import health.countersign.gateway.hl7v2.wire.InvalidMessageException;
import health.countersign.gateway.hl7v2.wire.Segment;
import health.countersign.gateway.hl7v2.wire.Value;
import health.countersign.gateway.write.FhirJsonBuilder;
import health.countersign.gateway.write.ResourceUpdate;
import health.countersign.gateway.write.ResourceUpdate.Extent;
import health.countersign.gateway.write.SenderListing;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Translates the orders of an ORU or OUL message into reports, and their OBX segments into observations. */
final class OruMapper {
    private static final String STATUS = "status";
    private static final String OBX = "OBX";
    private static final String OBR = "OBR";
    private static final String SPM = "SPM";

    private final MappingContext context;
    private final Optional<ObjectNode> visit;
    private final ObservationMapper observations;
    private final ResultLinker linker;
    private final OrganismLinker organisms = new OrganismLinker();
    private final SenderListing listing;

    /** The errors for the results and documents that were omitted. */
    private final List<InvalidMessageException> omissions = new ArrayList<>();

    private boolean hasContent;

    private OruMapper(MappingContext context, Optional<ObjectNode> visit) {
        this.context = context;
        this.visit = visit;
        this.observations = new ObservationMapper(context, visit);
        this.linker = new ResultLinker(context);
        this.listing = context.listing();
    }

    /**
     * Creates a mapper for one patient in the HL7 v2 message. If the same lab result occurs several times for a
     * patient, a counter gives each occurrence its own resource id. This method resets those counters for the new
     * patient.
     */
    static OruMapper of(MappingContext context, Optional<ObjectNode> visit) {
        context.keys().clear();
        return new OruMapper(context, visit);
    }

    /**
     * Maps the patient's reports. An unreadable result or document is omitted with a warning.
     *
     * @throws InvalidMessageException if the patient has no report, or none of the results and documents is readable
     */
    List<ResourceUpdate> reports(SegmentGroup patient) {
        String event = context.message().code() + "^" + context.message().event();
        boolean specimenFirst = event.matches("OUL\\^R2[23]");
        List<ResourceUpdate> entries =
                new ArrayList<>(standaloneObservations(patient.before("ORC", OBR, specimenFirst ? SPM : OBR), ""));
        List<SegmentGroup> orders = specimenFirst
                ? ordersBySpecimen(patient)
                : event.equals("OUL^R24") ? patient.split(OBR) : patient.orders();
        orders.forEach(order -> linker.register(order, key(order)));
        entries.addAll(labeledReports(orders));
        if (!hasContent && !omissions.isEmpty()) {
            throw omissions.get(0);
        }
        if (entries.isEmpty()) {
            patient.required(OBR);
        }
        return entries;
    }

    /** Maps parent orders before their children, which also take the security label of their parent. */
    private List<ResourceUpdate> labeledReports(List<SegmentGroup> orders) {
        Map<SegmentGroup, String> labels = ConfidentialityMapper.ofOrders(context, orders);
        Map<String, String> labelsByKey = new HashMap<>();
        List<ResourceUpdate> entries = new ArrayList<>();
        for (SegmentGroup order : orders.stream()
                .sorted(Comparator.comparing(ResultLinker::isChild))
                .toList()) {
            String inherited = ResultLinker.isChild(order)
                    ? labelsByKey.getOrDefault(linker.parentOrder(order.required(OBR), key(order)), "")
                    : "";
            String label = ConfidentialityMapper.stricter(labels.get(order), inherited);
            labelsByKey.merge(key(order), label, ConfidentialityMapper::stricter);
            List<ResourceUpdate> report = hasCodeOrResults(order) ? report(order) : List.of();
            ConfidentialityMapper.labelAll(report, label);
            LabelSourceMapper.linkToOrder(order, LabelSourceMapper.SERVICES, report);
            entries.addAll(report);
        }
        return entries;
    }

    /** Regroups an OUL R22 or R23, in which a specimen precedes its orders, so that each order ends with it. */
    private static List<SegmentGroup> ordersBySpecimen(SegmentGroup patient) {
        List<SegmentGroup> orders = new ArrayList<>(patient.before(SPM).split(OBR));
        for (SegmentGroup specimen : patient.split(SPM)) {
            specimen.required(OBR);
            SegmentGroup description = specimen.before(OBR);
            for (SegmentGroup order : specimen.split(OBR)) {
                orders.add(order.with(description.segments()));
                // Observations about the specimen itself are stored once, with its first order.
                description = description.before(OBX);
            }
        }
        return orders;
    }

    /**
     * Maps the OBX segments that belong to no report, such as a weight at admission.
     *
     * @param owner identifies the visit or order that the segments belong to; the Observation ids are derived from this
     *     value
     */
    List<ResourceUpdate> standaloneObservations(SegmentGroup group, String owner) {
        Set<Segment> documents = EncapsulatedDataMapper.documentSegments(group.all(OBX));
        String omitted = "An embedded document was omitted because it is not part of a report.";
        documents.forEach(obx -> context.types()
                .warn(MappingWarning.notStored(
                        "DocumentReference", new Hl7Error(Hl7Error.Code.SEGMENT, obx.location(5), omitted))));
        return ObservationMapper.split(group, documents).stream()
                .filter(result -> !documents.contains(result.head()) && isReadable(result, SegmentGroup.of()))
                .map(result -> {
                    String time = result.head().peek(14).text(1);
                    return observations.map(
                            result,
                            owner.isEmpty() && time.isEmpty() ? context.messageScopedKey(result) : owner + "|" + time,
                            SegmentGroup.of(),
                            Optional.empty());
                })
                .toList();
    }

    private boolean isReadable(SegmentGroup result, SegmentGroup order) {
        boolean readable = observations.hasCode(result, order);
        hasContent |= readable;
        if (!readable) {
            omissions.add(new InvalidMessageException(
                    Hl7Error.Code.MISSING, result.head().location(3), "The result has no code."));
        }
        return readable;
    }

    private boolean hasCodeOrResults(SegmentGroup order) {
        String location = order.required(OBR).location(4);
        if (order.first(OBX).isPresent() || order.value(OBR, 4).isPresent()) {
            return true;
        }
        String text = "The order has neither a code nor results.";
        omissions.add(new InvalidMessageException(Hl7Error.Code.MISSING, location, text));
        context.types().warn(Hl7Error.Code.MISSING, location, text + " It was omitted.");
        return false;
    }

    private List<ResourceUpdate> report(SegmentGroup order) {
        Segment obr = order.required(OBR);
        String key = key(order);
        int earlierOmissions = omissions.size();
        Optional<ResultLinker.Parent> parent = linker.parent(obr, key);
        ResourceUpdate report = identify(order, key, parent);
        List<ResourceUpdate> specimens = new SpecimenMapper(context).of(order, key);
        Set<Segment> documents = EncapsulatedDataMapper.documentSegments(order.all(OBX));
        List<SegmentGroup> parts = ObservationMapper.split(order, documents);
        List<ObservationMapper.Result> mapped = results(
                order,
                parts.stream().filter(part -> !documents.contains(part.head())).toList(),
                report,
                parent);
        SpecimenMapper.link(order, specimens, mapped);
        List<ResourceUpdate> results =
                mapped.stream().map(ObservationMapper.Result::update).toList();
        Optional<ResourceUpdate> request = ServiceRequestMapper.referenced(context, order);
        Stream<SegmentGroup> annotated = Stream.concat(
                Stream.of(order.before(OBX, SPM)), parts.stream().filter(part -> documents.contains(part.head())));
        describe(report, order)
                .set("basedOn", references(request.stream().toList()))
                .set("specimen", references(specimens))
                .edit(resource -> FhirJsonBuilder.replace(resource, "result", earlier -> false, references(results)));

        attachDocuments(report, order);
        report.listedBy(listing, extent(order, omissions.size() == earlierOmissions))
                .edit(resource -> listing.write(resource, true));
        conclude(report, obr, annotated.toList());
        List<ResourceUpdate> referenced = Stream.concat(
                        request.stream(), parent.map(ResultLinker.Parent::result).stream())
                .toList();
        return Stream.of(referenced, specimens, results, List.of(report))
                .flatMap(List::stream)
                .toList();
    }

    private static ResourceUpdate identify(SegmentGroup order, String orderKey, Optional<ResultLinker.Parent> parent) {
        String key = orderKey + "|" + MappingContext.code(order.value(OBR, 4));
        ResourceUpdate report = new ResourceUpdate(
                "DiagnosticReport",
                key + parent.map(ResultLinker.Parent::keySuffix).orElse(""));
        parent.map(found -> found.ofReport(key))
                .ifPresent(identity -> report.childOf(identity).edit(identity::write));
        return report;
    }

    private List<ObservationMapper.Result> results(
            SegmentGroup order, List<SegmentGroup> parts, ResourceUpdate report, Optional<ResultLinker.Parent> parent) {
        Segment obr = order.required(OBR);
        String key = key(order);
        SegmentGroup header =
                SegmentGroup.of(obr).with(order.first(SPM).stream().toList());
        Optional<String> concluded = context.types()
                .dateTime(obr.first(7))
                .filter(time -> obr.peekCode(25).matches("[FCX]"));
        List<ObservationMapper.Result> results = new ArrayList<>();
        for (SegmentGroup part : parts) {
            if (isReadable(part, header)) {
                ResourceUpdate update = observations
                        .map(part, key, header, parent)
                        .listedBy(listing, startsText(part.head()) && replaces() ? Extent.TEXT : Extent.PART)
                        .edit(resource -> listing.write(resource, true));
                concluded.ifPresent(time -> update.concludedBy(new ResourceUpdate.Conclusion(report.key(), time)));
                results.add(new ObservationMapper.Result(part.head(), update));
            }
        }
        if (parent.isEmpty()) {
            linker.linkBySubId(obr, key, results);
            organisms.link(linker.parentOrder(obr, key), results);
        }
        return results;
    }

    private ResourceUpdate describe(ResourceUpdate report, SegmentGroup order) {
        Segment obr = order.required(OBR);
        context.fill(report, order);

        List<ObjectNode> information = obr.values(13).stream()
                .map(Value::text)
                .filter(text -> !text.isEmpty())
                .map(text -> FhirJsonBuilder.object("url", ExtensionUrls.CLINICAL_INFORMATION, "valueString", text))
                .toList();
        if (!information.isEmpty() || obr.first(13).isNull()) {
            report.edit(resource -> FhirJsonBuilder.replace(
                    resource,
                    "extension",
                    item -> item.path("url").asText().equals(ExtensionUrls.CLINICAL_INFORMATION),
                    information));
        }
        return report.setIfAbsent("code", FhirJsonBuilder.concept(CodeMappingTables.HL7 + "v3-NullFlavor", "UNK"))
                .addIdentifiers(ServiceRequestMapper.identifiers(context, order))
                .set("subject", ResourceUpdate.patient())
                .set("encounter", visit)
                .set(STATUS, obr.peekCode(25).isEmpty() ? status(order) : "")
                .setIfAbsent(STATUS, "unknown");
    }

    /** Sets the conclusion from the notes. A null value removes it, and so does a whole correction without notes. */
    private static void conclude(ResourceUpdate report, Segment obr, List<SegmentGroup> annotated) {
        boolean deleted = annotated.stream()
                .flatMap(part -> part.all("NTE").stream())
                .anyMatch(note -> note.first(3).isNull());
        if (deleted || (report.extent() == Extent.WHOLE && obr.peekCode(25).equals("C"))) {
            report.edit(resource -> resource.remove("conclusion"));
        }
        report.set(
                "conclusion",
                annotated.stream()
                        .map(SegmentGroup::notes)
                        .collect(Collectors.joining("\n"))
                        .strip());
    }

    /** Stores the order's documents in the report, and removes those that the sender deletes (OBX-11 D or W). */
    private void attachDocuments(ResourceUpdate report, SegmentGroup order) {
        List<ObjectNode> attachments = EncapsulatedDataMapper.current(context.types(), order.all(OBX), omissions::add);
        List<ObjectNode> deleted = EncapsulatedDataMapper.deleted(order.all(OBX));
        hasContent |= !attachments.isEmpty() || !deleted.isEmpty();
        report.set("presentedForm", attachments);
        if (attachments.isEmpty() && !deleted.isEmpty()) {
            report.edit(resource -> {
                deleted.forEach(document -> EncapsulatedDataMapper.remove(resource, "presentedForm", document));
                if (!resource.has("presentedForm") && !resource.has("result")) {
                    resource.put(STATUS, "entered-in-error");
                }
            });
        }
    }

    /**
     * Returns how much of the report the order represents. Only a final or corrected report is complete. An order whose
     * results are all changes is not, because many senders transmit only the results that they correct.
     */
    private Extent extent(SegmentGroup order, boolean readable) {
        String status = order.required(OBR).peekCode(25);
        if (status.equals("X")) {
            return Extent.CANCELLATION;
        }
        if (!replaces() || !readable) {
            return Extent.PART;
        }
        Set<Segment> documents = EncapsulatedDataMapper.documentSegments(order.all(OBX));
        List<Segment> results =
                order.all(OBX).stream().filter(obx -> !documents.contains(obx)).toList();
        if (status.matches("[FC]")
                && results.stream().anyMatch(obx -> !obx.peekCode(11).matches("[ABCDUWX]"))) {
            return Extent.WHOLE;
        }
        return results.stream().anyMatch(OruMapper::startsText) ? Extent.TEXT : Extent.PART;
    }

    /** Returns whether an OBX is the first line of a text. Some senders number the lines in the sub-id (OBX-4). */
    private static boolean startsText(Segment obx) {
        return ObxValueMapper.isText(obx) && obx.text(4).matches("0*1?");
    }

    private boolean replaces() {
        return context.identifiers().defaults().replaces();
    }

    private static List<ObjectNode> references(List<ResourceUpdate> entries) {
        return entries.stream().map(ResourceUpdate::reference).toList();
    }

    /** Derives a report's status from its results, for messages without OBR-25. */
    private static String status(SegmentGroup order) {
        List<String> all = order.all(OBX).stream()
                .map(obx -> CodeMappingTables.fhir("result-status", obx.peekCode(11))
                        .orElse(""))
                .toList();
        return Stream.of("preliminary", "corrected", "final")
                .filter(all::contains)
                .findFirst()
                .orElse("");
    }

    /**
     * Returns the string that identifies an order and from which resource ids are derived. The string uses the first
     * available of these values: the filler order number, the placer order number, the observation time.
     */
    private String key(SegmentGroup order) {
        return Stream.of(order.value(OBR, 3), order.value("ORC", 3), order.value(OBR, 2), order.value("ORC", 2))
                .flatMap(Optional::stream)
                .map(Value::peek)
                .filter(number -> !number.text(1).isEmpty())
                .map(number -> number.text(1))
                .findFirst()
                .or(() -> order.value(OBR, 7).map(time -> "at " + time.peek().text(1)))
                .map(number -> context.sender() + "|" + number)
                .orElseGet(() -> context.messageScopedKey(order));
    }
}
