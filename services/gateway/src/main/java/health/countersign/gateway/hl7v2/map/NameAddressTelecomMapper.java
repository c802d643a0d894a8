package health.countersign.gateway.hl7v2.map;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.hl7v2.wire.Value;
import health.countersign.gateway.write.FhirJsonBuilder;
import java.util.List;
import java.util.stream.Stream;

/** Maps HL7 v2 names, addresses and telecom details to FHIR. */
final class NameAddressTelecomMapper {
    private NameAddressTelecomMapper() {}

    /** Maps an XPN value to a HumanName. */
    static ObjectNode name(Value name) {
        ObjectNode parts = FhirJsonBuilder.object(
                "family", componentText(name.part(1)),
                "given", List.of(name.text(2), name.text(3)),
                "prefix", List.of(name.text(5)),
                "suffix", List.of(name.text(4), name.text(6), name.text(14)));
        return withUse("name-use", name.part(7), parts);
    }

    /** Maps an XAD value to an Address. */
    static ObjectNode address(Value address) {
        ObjectNode parts = FhirJsonBuilder.object(
                "line", List.of(componentText(address.part(1)), address.text(2)),
                "city", address.text(3),
                "district", address.part(9).text(1),
                "state", address.text(4),
                "postalCode", address.text(5),
                "country", address.text(6));
        if (!parts.isEmpty()) {
            CodeMappingTables.translate("address-type", address.part(7)).ifPresent(type -> parts.put("type", type));
        }
        return withUse("address-use", address.part(7), parts);
    }

    /**
     * Maps an HL7 v2 phone number or other contact detail (data type XTN) to FHIR ContactPoints. One value can hold
     * both a number and an email address.
     *
     * @param use the {@code ContactPoint.use} that the HL7 v2 field implies, such as home or work
     */
    static List<ObjectNode> telecom(Value telecom, String use) {
        String number = number(telecom);
        String email = telecom.text(4);
        if (number.isEmpty() && email.isEmpty()) {
            return List.of();
        }
        String kind = CodeMappingTables.translate("telecom-system", telecom.part(3))
                .orElse(number.contains("@") ? "email" : "phone");
        // A use code (HL7 table 0201) that says more than the field itself, such as EMR for emergencies, stays unread.
        if (telecom.peek().text(2).matches(use.equals("work") ? "WPN|NET|BPN" : "PRN|ORN|PRS|NET|BPN")) {
            telecom.part(2).markRead();
        }
        String usage = use.equals("home") && telecom.peek().text(3).equals("CP") ? "mobile" : use;
        boolean phoneBesideEmail = kind.equals("email") && !email.isEmpty() && !number.contains("@");
        return Stream.of(
                        FhirJsonBuilder.object(
                                "system", phoneBesideEmail ? "phone" : kind, "value", number, "use", usage),
                        FhirJsonBuilder.object("system", "email", "value", email, "use", use))
                .filter(contact -> contact.has("value"))
                .toList();
    }

    /** Returns the first form of a number. The other forms count as read only if they have no further digits. */
    private static String number(Value telecom) {
        String number = telecom.part(1).isEmpty() && !telecom.part(7).isEmpty()
                ? FhirJsonBuilder.joined(
                        " ",
                        telecom.text(5).replaceFirst("^(?=[^+])", "+"),
                        telecom.text(6),
                        telecom.text(7),
                        telecom.text(8).isEmpty() ? "" : "x" + telecom.text(8))
                : telecom.firstPart(1, 12).text();
        String digits = number.replaceAll("\\D", "");
        Stream.of(5, 6, 7, 12)
                .map(telecom::part)
                .filter(part -> part.raw().matches("[\\d ()+./-]{1,40}")
                        && digits.contains(part.raw().replaceAll("\\D", "")))
                .forEach(Value::markRead);
        return number;
    }

    /**
     * Returns the text of an HL7 v2 family name or street address. The first subcomponent normally holds the whole
     * text. If that subcomponent is empty, two others are joined instead, such as a surname prefix and a surname.
     *
     * <p>HL7 v2 separates subcomponents with an ampersand. An ampersand with a space on each side is treated as
     * ordinary text.
     */
    static String componentText(Value component) {
        if (component.peek().text().contains(" & ")) {
            return component.text();
        }
        return component.text(1).isEmpty()
                ? FhirJsonBuilder.joined(" ", component.text(2), component.text(3))
                : component.text(1);
    }

    private static ObjectNode withUse(String table, Value use, ObjectNode parts) {
        return parts.isEmpty()
                ? parts
                : FhirJsonBuilder.object("use", CodeMappingTables.translate(table, use))
                        .setAll(parts);
    }
}
