package health.countersign.app.chart;

import static health.countersign.chart.reading.Texts.join;
import static health.countersign.chart.reading.Texts.prefixed;
import static health.countersign.chart.reading.Texts.texts;
import static health.countersign.chart.reading.Texts.when;
import static health.countersign.fhir.value.FhirJson.text;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.chart.reading.Group;
import health.countersign.chart.reading.Reading;
import health.countersign.chart.reading.ResourceReader;
import health.countersign.chart.reading.Severity;
import health.countersign.chart.reconcile.Line;
import health.countersign.rules.resource.SecurityLabels;
import java.util.List;
import java.util.Optional;

/**
 * One entry of a card with its reading.
 *
 * @param card the id of the card that contains the entry
 * @param node the entry as the service returns it, including its resource
 * @param line the reconciled line that the entry stands for, in which case the reading is that of the line
 */
record ChartEntry(String card, JsonNode node, Reading reading, Optional<Line<JsonNode>> line) {
    static ChartEntry of(Line<JsonNode> line) {
        return new ChartEntry(line.members().get(0).entry().card(), line.lead(), line.reading(), Optional.of(line));
    }

    static ChartEntry of(Line.Member<JsonNode> member) {
        return new ChartEntry(member.entry().card(), member.entry().item(), member.reading(), Optional.empty());
    }

    /** Returns the entries of the line that still count, or this entry if it does not stand for a line. */
    List<ChartEntry> current() {
        return line.map(each -> each.current().stream().map(ChartEntry::of).toList())
                .orElse(List.of(this));
    }

    String type() {
        return text(node, "type");
    }

    /** Returns a key that is equal for all versions of an entry, and unique across the patient's cards. */
    String key() {
        return key(card, node);
    }

    /** Returns the key of the entry that a JSON object names by its {@code type} and {@code id}. */
    static String key(String card, JsonNode node) {
        return "%s %s/%s".formatted(card, text(node, "type"), text(node, "id"));
    }

    JsonNode resource() {
        return node.path("resource");
    }

    String title() {
        return reading.title();
    }

    String typeName() {
        return ResourceReader.typeName(resource());
    }

    boolean isIn(Group group) {
        return reading.group() == group;
    }

    boolean isCritical() {
        return reading.severity() == Severity.CRITICAL;
    }

    /** Returns the markers and the labels, without which the entry would be misread. */
    String qualifiers() {
        return join(
                " · ",
                when(
                        type().equals("Observation") && reading.severity() != Severity.NONE,
                        reading.severity().name()),
                SecurityLabels.of(resource())
                        .map(level -> "LABELED " + level.name().replace('_', ' '))
                        .orElse(""),
                join(" · ", reading.labels()));
    }

    /** Returns the text that is displayed next to the title. */
    String summary() {
        return summaryWithout("");
    }

    /** Returns the summary without a detail that the reader has just seen. */
    String summaryWithout(String repeated) {
        return join(
                " · ",
                qualifiers(),
                join(" · ", texts(reading.details(), detail -> when(!detail.equals(repeated), detail))),
                prefixed("note: ", join("; ", reading.notes())));
    }
}
