package health.countersign.member.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.content.Content;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.ResourceRepository;

/**
 * One version of an entry, committed or proposed, with the organization that wrote it.
 *
 * @param id the entry's id on its card
 */
public record AuthoredEntry(CardId card, String type, String id, OrganizationId author, Bytes body) {
    /** Returns the given version of a stored resource. */
    public static AuthoredEntry of(CurrentResourceVersion resource, ResourceRepository.Content version) {
        return new AuthoredEntry(resource.card(), resource.type(), resource.id(), version.author(), version.body());
    }

    /** Returns an entry of the change with the given header. */
    public static AuthoredEntry of(Header header, Content.Entry entry) {
        return new AuthoredEntry(header.card(), entry.type(), entry.id(), header.author(), entry.body());
    }

    /** Returns a stored entry of the change with the given header. */
    public static AuthoredEntry of(Header header, EntryTable.EntryVersion entry) {
        return new AuthoredEntry(header.card(), entry.type(), entry.id(), header.author(), entry.body());
    }

    /** Parses a body. The result is a missing node if the body is malformed, which another organization can cause. */
    static JsonNode parse(Bytes body) {
        return FhirJsonCodec.tryRead(body.array()).orElse(MissingNode.getInstance());
    }
}
