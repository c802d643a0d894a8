package health.countersign.notification.log;

import health.countersign.domain.Consortium;
import health.countersign.domain.SignatureVerifier;
import health.countersign.json.JsonLimits;
import health.countersign.json.StrictJson;
import health.countersign.ledger.ConsortiumFile;
import health.countersign.notification.event.ReasonCodeMessageCatalog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The consortium document and the message catalog, read from files. Reading blocks, so do not do it on an event loop.
 */
public record ConsortiumAndMessageCatalog(Consortium consortium, ReasonCodeMessageCatalog sentences) {
    public static ConsortiumAndMessageCatalog read(
            Path consortium, Optional<Path> catalogue, SignatureVerifier verifier) throws IOException {
        Map<String, String> messages = catalogue.isPresent() ? sentences(catalogue.get()) : Map.of();
        return new ConsortiumAndMessageCatalog(
                ConsortiumFile.read(consortium, verifier), new ReasonCodeMessageCatalog(messages));
    }

    private static Map<String, String> sentences(Path file) throws IOException {
        Map<String, String> sentences = new HashMap<>();
        if (StrictJson.read(Files.readAllBytes(file), JsonLimits.BODY) instanceof Map<?, ?> map) {
            map.forEach((code, message) -> sentences.put((String) code, (String) message));
        }
        return sentences;
    }
}
