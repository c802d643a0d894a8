package health.countersign.gateway.cda;

import static health.countersign.gateway.write.FhirJsonBuilder.object;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Maps the product instance of an implant or of the patient's own equipment to a Device. */
record DeviceMapper(CdaTypeMapper types) {
    private static final String FDA_UDI = "2.16.840.1.113883.3.3719";

    /** Matches the device identifier at the start of a UDI that GS1 issued. */
    private static final Pattern GS1_IDENTIFIER = Pattern.compile("\\(?01\\)?(\\d{14}).*");

    private static final Pattern REMOVAL = Pattern.compile("(?i)\\b(remov|explant|extraction)");

    /** Returns whether a product instance stays with the patient, unlike an endoscope that a procedure used. */
    static boolean belongsToPatient(CdaElement instance) {
        return !udi(instance).isEmpty()
                || EntryKind.listedBy(instance.enclosing("section")).equals(Optional.of(EntryKind.DEVICE));
    }

    private static String udi(CdaElement instance) {
        return instance.all("id")
                .filter(id -> id.attribute("root").equals(FDA_UDI))
                .map(id -> id.attribute("extension"))
                .findFirst()
                .orElse("");
    }

    MappingOutcome device(ClinicalStatement device) {
        CdaElement instance = device.element();
        CdaElement act = instance.parent().parent();
        if (device.isNegated()
                || (act.name().equals("procedure")
                        && ClinicalStatement.status(act).equals("cancelled"))) {
            return MappingOutcome.notAFact("The entry states that the patient did not get the device.");
        }
        String udi = udi(instance);
        ObjectNode type = types.codeable(device.namingCode(), instance.first("playingDevice/manufacturerModelName"));
        if (udi.isEmpty() && (type.isEmpty() || AbsenceWording.matches(CdaTypeMapper.name(type)))) {
            return MappingOutcome.unreadable("The entry does not name a device.");
        }
        Matcher gs1 = GS1_IDENTIFIER.matcher(udi);
        EntryStatus status = status(act);
        ObjectNode resource = object(
                "resourceType", "Device",
                "status", status.code(),
                "type", type.isEmpty() ? object("text", "Device with the UDI " + udi) : type,
                "udiCarrier", List.of(object("deviceIdentifier", gs1.matches() ? gs1.group(1) : "", "carrierHRF", udi)),
                "manufacturer", instance.first("scopingEntity/desc").text());
        return new MappingOutcome.Mapped(EntryStatus.withDoubt(resource, status.doubt()));
    }

    /** The end of a procedure is the end of the implantation. Only the end of a supply ends a device's use. */
    private EntryStatus status(CdaElement act) {
        if (REMOVAL.matcher(CdaTypeMapper.name(types.codeable(act.first("code"))))
                .find()) {
            return EntryStatus.doubtful("unknown", "The document lists it with a procedure that may have removed it.");
        }
        if (ClinicalStatement.status(act).equals("aborted")) {
            return EntryStatus.doubtful("unknown", "The document marks its implantation or use as aborted.");
        }
        ObjectNode period = types.period(act.first("effectiveTime"));
        String end = period.path("end").asText();
        boolean returned = act.name().equals("supply")
                && ClinicalStatement.status(act).equals("completed")
                && !end.equals(period.path("start").asText())
                && CdaTypeMapper.isBefore(end, types.documentTime());
        return EntryStatus.certain(returned ? "inactive" : "active", "");
    }
}
