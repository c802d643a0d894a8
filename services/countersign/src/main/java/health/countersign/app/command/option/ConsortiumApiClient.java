package health.countersign.app.command.option;

import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.ExitCode;
import health.countersign.client.Response;
import health.countersign.consortium.amendment.AmendmentFile;
import health.countersign.consortium.amendment.ConsortiumHistory;
import health.countersign.consortium.founding.FoundingException;
import health.countersign.domain.Amendment;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.Consortium;
import health.countersign.domain.Epoch;
import health.countersign.domain.MalformedException;
import health.countersign.domain.StrictObjectReader;
import health.countersign.json.JsonLimits;
import health.countersign.json.MalformedJsonException;
import health.countersign.json.StrictJson;
import health.countersign.ledger.AmendmentContentValidator;
import health.countersign.ledger.ConsortiumFile;
import health.countersign.ledger.Ed25519;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Client for the consortium endpoints of an organization's service. The client does not trust the service: it verifies
 * the signatures on each amendment to the consortium document itself.
 */
public final class ConsortiumApiClient {
    static final String AMENDMENTS = "/v1/consortium/amendments";
    static final String STATUS = "/v1/consortium/status";

    private static final JsonLimits LIMITS = JsonLimits.ofBytes(64_000_000);

    private final CallerOptions caller;
    private final Ed25519 ed25519 = Ed25519.preferred();

    public ConsortiumApiClient(CallerOptions caller) {
        this.caller = caller;
    }

    /** Reads the first version of the consortium agreement from the local {@code consortium.json}. */
    public Consortium founded() {
        Path file = caller.directory().files().consortium();
        try {
            return ConsortiumFile.read(file, ed25519);
        } catch (IOException unreadable) {
            throw CommandFailure.usage(
                    "cannot read %s; specify your consortium directory with --dir".formatted(file), unreadable);
        } catch (MalformedException | MalformedJsonException damaged) {
            throw CommandFailure.usage(
                    "%s is not a valid consortium file: %s".formatted(file, damaged.getMessage()), damaged);
        }
    }

    public ConsortiumHistory history() {
        Consortium founded = founded();
        return history(founded, caller.service());
    }

    /**
     * Fetches the amendments to the consortium document from the given service, which can belong to any member.
     * Verifies the amendments in order, starting from the trusted original document in {@code founded}.
     */
    public ConsortiumHistory history(Consortium founded, URI service) {
        List<Amendment> amendments = read(amendments(service), fields -> fields.list("amendments", Amendment::of));
        try {
            return ConsortiumHistory.of(founded, amendments, ed25519);
        } catch (FoundingException invalid) {
            throw new CommandFailure(
                    ExitCode.NO,
                    "the amendments returned by %s failed verification: %s".formatted(service, invalid.getMessage()),
                    invalid);
        }
    }

    /**
     * Fetches the latest version of the consortium document from the organization's service. Returns version 1 if the
     * request fails or the response cannot be verified.
     */
    public Epoch latestKnownEpoch() {
        Consortium founded = founded();
        try {
            return history(founded, caller.service()).latest();
        } catch (CommandFailure unknown) {
            return Epoch.first(founded);
        }
    }

    /** Returns the names of the protocol features that the service supports. */
    public List<String> supportedFeatures() {
        return read(amendments(caller.service()), fields -> fields.list("forms", String.class::cast));
    }

    /**
     * Fetches the amendments to the consortium document. The endpoint is public, so the request carries a dummy access
     * token. The service may belong to another member, which must not see a real token.
     */
    private static Response amendments(URI service) {
        Response response = CallerOptions.send(
                service,
                vertx -> CallerOptions.client(vertx, service, () -> "none").get(AMENDMENTS));
        return CallerOptions.requireSuccess(response);
    }

    public Response status() {
        return caller.call(api -> api.get(STATUS));
    }

    /** Requests the status with the service's outages. */
    public Response statusWithOutages() {
        return caller.call(api -> api.get(STATUS + "?outages=true"));
    }

    /** Requests the status with its security checks. */
    public JsonObject statusWithSecurity() {
        return caller.call(api -> api.get(STATUS + "?security=true")).json();
    }

    /**
     * Returns the proposed amendments to the latest version of the consortium agreement. Each includes the signatures
     * that the service has received so far.
     */
    public List<AmendmentFile> pending(ConsortiumHistory history, Response status) {
        return read(
                        status,
                        fields -> fields.list(
                                "pending", each -> StrictObjectReader.of(each).object("amendment", Amendment::of)))
                .stream()
                .filter(amendment -> AmendmentContentValidator.findViolation(history.latest(), amendment)
                        .isEmpty())
                .map(amendment -> new AmendmentFile(history, amendment, Optional.empty()))
                .toList();
    }

    /**
     * Returns printable lines that list the cards that a proposed amendment to the consortium document would block. A
     * card would be blocked if, after the amendment, its parties could no longer write and approve changes to one of
     * the card's sections.
     */
    public List<String> describeStrandedCards(Amendment amendment) {
        JsonArray sections = caller.call(api -> api.post(AMENDMENTS + "/preview", body(amendment), Optional.empty()))
                .json()
                .getJsonArray("stranded");
        List<String> lines = new ArrayList<>();
        for (JsonObject section : ConsortiumStatusFormatter.objects(sections)) {
            lines.add(("This amendment would block changes to section %s on %s, because the parties could no longer"
                            + " write or approve them. Use 'countersign handover' to change the parties of these"
                            + " cards:")
                    .formatted(
                            section.getString("section"),
                            ConsortiumStatusFormatter.count(section.getLong("count"), "card")));
            section.getJsonArray("cards").forEach(card -> lines.add("  " + card));
        }
        return lines.isEmpty()
                ? List.of("No card is blocked by this amendment: the parties of every card can still write and"
                        + " approve changes")
                : lines;
    }

    /**
     * Posts a signed amendment to the organization's service, which forwards the amendment's signatures to all members.
     * Returns the amendment with the other members' signatures added.
     */
    public Amendment publish(Amendment amendment) {
        return read(
                caller.call(api -> api.post(AMENDMENTS, body(amendment), Optional.empty())),
                fields -> fields.object("amendment", Amendment::of));
    }

    private static Buffer body(Amendment amendment) {
        return Buffer.buffer(CanonicalJson.bytes(amendment.tree()));
    }

    private static <T> T read(Response response, Function<StrictObjectReader, T> reader) {
        try {
            return reader.apply(
                    StrictObjectReader.of(StrictJson.read(response.body().getBytes(), LIMITS)));
        } catch (MalformedException | MalformedJsonException malformed) {
            throw new CommandFailure(
                    ExitCode.NO, "invalid response from the service: " + malformed.getMessage(), malformed);
        }
    }
}
