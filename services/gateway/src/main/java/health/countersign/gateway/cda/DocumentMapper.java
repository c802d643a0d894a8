package health.countersign.gateway.cda;

import static health.countersign.gateway.write.FhirJsonBuilder.object;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Maps the header of a CDA document to a DocumentReference whose first attachment is the unchanged document. */
record DocumentMapper(CdaTypeMapper types, CdaElement root, String organization) {
    /** The size up to which a document also gets a readable copy. Both attachments must fit into one request. */
    private static final int MAX_BYTES_WITH_COPY = 4_000_000;

    /** Returns the system of the identifier that holds the SHA-256 hash of a document's bytes. */
    static String hashSystem(String organization) {
        return EntryUpdates.namespace(organization) + "/sha-256";
    }

    ObjectNode hashIdentifier(byte[] bytes) {
        try {
            return object(
                    "system",
                    hashSystem(organization),
                    "value",
                    HexFormat.of()
                            .formatHex(MessageDigest.getInstance("SHA-256").digest(bytes)));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JVM supports SHA-256", impossible);
        }
    }

    /**
     * Returns a Reference with the identifier and the name of the organization that maintains the document. The
     * author's organization stands in for a missing custodian, and names one that has only an identifier. A named
     * custodian takes no identifier from it, because the source of its documents would then vary with their authors.
     */
    ObjectNode custodian() {
        ObjectNode custodian = declaredCustodian();
        root.all("author/assignedAuthor/representedOrganization")
                .map(DocumentMapper::reference)
                .filter(author -> !author.isEmpty() && !custodian.has("display"))
                .findFirst()
                .ifPresent(author ->
                        author.properties().forEach(field -> custodian.putIfAbsent(field.getKey(), field.getValue())));
        return custodian;
    }

    /** Returns the custodian as the header states it, and as release 0.4.0 stored it. */
    ObjectNode declaredCustodian() {
        return reference(root.first("custodian/assignedCustodian/representedCustodianOrganization"));
    }

    private static ObjectNode reference(CdaElement organization) {
        return object(
                "identifier",
                CdaTypeMapper.identifiers(organization).stream().findFirst(),
                "display",
                organization.first("name").text());
    }

    /** Returns the DocumentReference, without its subject and its encounter. */
    ObjectNode map(byte[] bytes, ObjectNode hash, List<CdaElement> sections) {
        String title = root.first("title").text();

        String created = types.documentTime();

        String version = root.first("versionNumber").attribute("value");
        return object(
                "extension",
                        version.matches("\\d{1,9}")
                                ? List.of(object(
                                        "url",
                                        DocumentVersions.VERSION,
                                        "valueInteger",
                                        IntNode.valueOf(Integer.parseInt(version))))
                                : List.of(),
                "masterIdentifier", CdaTypeMapper.identifier(root.first("id")),
                "identifier", List.of(hash, setId()),
                "status", "current",
                "type", types.codeable(root.first("code"), root.first("title")),
                "date", created.contains("T") ? created : "",
                "author",
                        root.all("author/assignedAuthor")
                                .map(CdaTypeMapper::actor)
                                .distinct()
                                .toList(),
                "authenticator", CdaTypeMapper.actor(root.first("legalAuthenticator/assignedEntity")),
                "custodian", custodian(),
                "relatesTo",
                        root.all("relatedDocument")
                                .map(DocumentMapper::relation)
                                .toList(),
                "description", title,
                "content",
                        List.of(
                                object("attachment", original(bytes, title)),
                                object(
                                        "attachment",
                                        bytes.length <= MAX_BYTES_WITH_COPY ? readableCopy(sections) : object())),
                "context", object("period", types.period(root.first("documentationOf/serviceEvent/effectiveTime"))));
    }

    private ObjectNode original(byte[] bytes, String title) {
        String language = root.code("languageCode");
        return attachment("application/xml", bytes)
                .setAll(object(
                        "title",
                        title,
                        "creation",
                        types.documentTime(),
                        "language",
                        language.matches("[a-z]{2}(-[A-Z]{2})?") ? language : ""));
    }

    private ObjectNode setId() {
        ObjectNode id = CdaTypeMapper.identifier(root.first("setId"));
        return id.isEmpty() ? id : id.set("type", object("text", DocumentVersions.SET_ID));
    }

    private static ObjectNode relation(CdaElement related) {
        String code = Map.of("RPLC", "replaces", "APND", "appends", "XFRM", "transforms")
                .getOrDefault(related.attribute("typeCode"), "");
        ObjectNode parent = CdaTypeMapper.identifier(related.first("parentDocument/id"));
        return code.isEmpty() || parent.isEmpty()
                ? object()
                : object("code", code, "target", object("identifier", parent));
    }

    /** Returns the narrative of the sections as plain text, or the file that an unstructured document embeds. */
    private ObjectNode readableCopy(List<CdaElement> sections) {
        CdaElement body = root.first("component/nonXMLBody/text");
        if (body.exists()) {
            return embeddedFile(body);
        }
        sections.stream()
                .flatMap(section -> Stream.of(section.first("title"), section.first("text")))
                .flatMap(CdaElement::subtree)
                .forEach(CdaElement::markMapped);
        String narrative = sections.stream()
                .map(section -> section.first("title").text() + "\n"
                        + section.first("text").lines().stripTrailing())
                .collect(Collectors.joining("\n\n"))
                .strip();
        return narrative.isEmpty()
                ? object()
                : attachment("text/plain; charset=utf-8", narrative.getBytes(UTF_8))
                        .put("title", "Narrative");
    }

    private ObjectNode embeddedFile(CdaElement body) {
        String content = body.lines().strip();
        String type = CdaTypeMapper.firstText(body.attribute("mediaType"), "text/plain");
        if (content.isEmpty()) {
            types.warn(body, "The document does not contain its body. A referenced file is not fetched.");
            return object();
        }
        if (!body.attribute("compression").isEmpty() || !type.matches("[\\w.+-]+/[\\w.+-]+")) {
            return object();
        }
        body.markMapped();
        if (!body.attribute("representation").equals("B64")) {
            return attachment(type + "; charset=utf-8", content.getBytes(UTF_8));
        }
        try {
            return attachment(type, Base64.getDecoder().decode(content.replace(" ", "")));
        } catch (IllegalArgumentException invalid) {
            types.warn(body, "The body is not valid base64, so only the original document contains it.");
            return object();
        }
    }

    private static ObjectNode attachment(String contentType, byte[] bytes) {
        return object("contentType", contentType, "data", Base64.getEncoder().encodeToString(bytes));
    }
}
