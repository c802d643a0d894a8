package health.countersign.store.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.Digest;
import health.countersign.domain.MalformedException;
import health.countersign.domain.OrganizationId;
import health.countersign.store.content.AttachmentReference;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The signed, permanent part of a check. It has no patient data.
 *
 * @param digest the hash of the lines, which is the same in all versions
 * @param erased the positions of the lines whose patient data this version's file lacks
 */
public record CheckEntry(
        UUID id,
        CheckHeading heading,
        CheckParties parties,
        int lineCount,
        Digest digest,
        Set<Integer> erased,
        AttachmentReference file) {
    public CheckEntry {
        erased = Set.copyOf(erased);
    }

    /** Returns the entry for a check whose lines are stored in the given file. */
    public static CheckEntry of(
            UUID id, CheckHeading heading, CheckParties parties, CheckFile lines, AttachmentReference file) {
        return new CheckEntry(id, heading, parties, lines.lines().size(), lines.digest(), lines.erased(), file);
    }

    /** Parses an entry. Throws a {@link MalformedException} if it is not a check. */
    public static CheckEntry parse(Bytes body) {
        CheckFields fields = CheckCardEntries.fields(body);
        CheckFields members = fields.object("members");
        return new CheckEntry(
                fields.value("id", "a UUID", UUID::fromString),
                CheckHeading.of(fields),
                new CheckParties(member(members, "payer"), member(members, "payee"), member(members, "office")),
                fields.json().path("lineCount").asInt(),
                fields.value("digest", "a SHA-256 hash", Digest::new),
                fields.array("erased").valueStream().map(JsonNode::asInt).collect(Collectors.toSet()),
                CheckCardEntries.file(body).orElseThrow(() -> fields.malformed("extension", "a file reference")));
    }

    private static OrganizationId member(CheckFields members, String name) {
        return members.value(name, "a member id", OrganizationId::new);
    }

    /** Returns the committed version of a card's check, or empty if this organization has no valid one. */
    public static Optional<CheckEntry> current(SqlSession session, CardId card) {
        try {
            return CheckCardEntries.current(session, card, 0)
                    .map(entry -> parse(entry.body()))
                    .filter(check -> check.card().equals(card));
        } catch (MalformedException notACheck) {
            return Optional.empty();
        }
    }

    public CardId card() {
        return CardId.checkOf(parties.payer(), id);
    }

    /** Returns the next version, which has other lines. */
    public CheckEntry withLines(CheckFile lines, AttachmentReference stored) {
        return of(id, heading, parties, lines, stored);
    }

    /** Returns whether this version differs from an earlier one only in that more lines are erased. */
    public boolean onlyErases(CheckEntry before) {
        return erased.containsAll(before.erased)
                && erased.size() > before.erased.size()
                && before.equals(new CheckEntry(id, heading, parties, lineCount, digest, before.erased, before.file));
    }

    /** Encodes this version for signing. */
    public Content.Entry encode() {
        ObjectNode fields = heading.json()
                .deepCopy()
                .put("id", id.toString())
                .put("lineCount", lineCount)
                .put("digest", digest.hex());
        fields.putObject("members")
                .put("payer", parties.payer().value())
                .put("payee", parties.payee().value())
                .put("office", parties.office().value());
        erased.stream().sorted().forEach(fields.putArray("erased")::add);
        return CheckCardEntries.encode(card(), 0, fields, Optional.of(file));
    }
}
