package health.countersign.gateway.cda;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the part of a document's narrative that describes an entry. Not thread-safe. */
final class DocumentNarrative {
    private final Map<String, CdaElement> elementsById;
    private final Map<CdaElement, SectionNarrative> sections = new HashMap<>();

    DocumentNarrative(CdaParser.Document document) {
        this.elementsById = document.elementsById();
    }

    SectionNarrative of(CdaElement section) {
        return sections.computeIfAbsent(section, SectionNarrative::new);
    }

    /** Returns the row to which an entry refers. Many systems write no references, so its code or name will do too. */
    NarrativeRow rowOf(ClinicalStatement statement) {
        CdaElement element = statement.element();
        CdaElement code = statement.namingCode();
        SectionNarrative narrative = of(element.enclosing("section"));
        String start = CdaTypeMapper.firstText(
                element.first("effectiveTime/low").attribute("value"),
                element.first("effectiveTime").attribute("value"));
        String year = start.substring(0, Math.min(start.length(), "yyyy".length()));
        return Stream.of(
                        element.first("text"),
                        code.first("originalText"),
                        statement.namingText(),
                        statement.wrapper().first("text"))
                .flatMap(text -> narrative.rowOf(target(text)).stream())
                .findFirst()
                .or(() -> names(code, statement.namingText())
                        .flatMap(name -> narrative.find(name, year).stream())
                        .findFirst())
                .orElse(NarrativeRow.NONE);
    }

    /** Returns the element of the narrative to which a text refers. */
    CdaElement target(CdaElement text) {
        String id = text.first("reference").attribute("value").replaceFirst("^#", "");
        return id.isEmpty() ? CdaElement.MISSING : elementsById.getOrDefault(id, CdaElement.MISSING);
    }

    private static Stream<String> names(CdaElement code, CdaElement name) {
        return Stream.of(
                code.attribute("code"),
                code.attribute("displayName"),
                code.first("originalText").text(),
                name.text(),
                code.first("translation").attribute("displayName"));
    }
}
