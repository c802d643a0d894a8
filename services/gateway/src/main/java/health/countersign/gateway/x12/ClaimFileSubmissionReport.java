package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.journal.JournalEntry;
import health.countersign.gateway.journal.MessageState;
import health.countersign.gateway.journal.SensitiveMessageDetails;
import health.countersign.gateway.x12.ClaimFile.FunctionalGroup;
import health.countersign.gateway.x12.Parsed837Claim.Batch;
import health.countersign.gateway.x12.syntax.Envelope.Content;
import health.countersign.gateway.x12.syntax.Envelope.Kind;
import health.countersign.gateway.x12.syntax.Envelope.Route;
import health.countersign.gateway.x12.syntax.Interchange.EnvelopeError;
import health.countersign.gateway.x12.syntax.Segment;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The result of submitting an X12 claim file, as reported to its sender. It is derived only from the file and the
 * gateway's stored messages.
 *
 * @param messages the gateway's journal entry for each message in the file
 */
record ClaimFileSubmissionReport(ClaimFile file, List<JournalEntry> messages, ZoneId zone) {

    /** A claim and its delivery status. */
    record ClaimStatus(Parsed837Claim claim, JournalEntry message) {
        String reason() {
            return message.details().map(SensitiveMessageDetails::reason).orElse("");
        }

        List<String> warnings() {
            return message.details().map(SensitiveMessageDetails::warnings).orElse(List.of());
        }

        /** Returns the reason why the claim is not delivered, or else its warnings. */
        String explanation() {
            return reason().isEmpty() ? String.join(" ", warnings()) : reason();
        }

        boolean hasCode(String code) {
            return message.details()
                    .filter(details -> details.codes().contains(code))
                    .isPresent();
        }

        boolean isRejected() {
            return List.of(MessageState.REJECTED, MessageState.REFUSED, MessageState.DISCARDED)
                    .contains(message.state());
        }

        /**
         * Returns whether this X12 claim was stored as a FHIR Claim on a card. Returns false for a void claim, because
         * a void only cancels an earlier claim.
         */
        boolean isClaim() {
            return message.state() == MessageState.DELIVERED
                    && !Claim837Mapper.frequency(claim).equals(Claim837Mapper.VOID);
        }
    }

    List<ClaimStatus> claims() {
        List<Parsed837Claim> claims = file.claims();
        return IntStream.range(0, claims.size())
                .mapToObj(index -> new ClaimStatus(claims.get(index), messages.get(index)))
                .toList();
    }

    /** Returns the X12 999 acknowledgments, one for each functional group in the file. */
    String acknowledgment() {
        return file.parts().stream()
                .map(functionalGroup -> Route.replyTo(
                                functionalGroup.interchange(),
                                functionalGroup.group().header(),
                                received())
                        .write(
                                Kind.ACKNOWLEDGMENT,
                                List.of(Kind.ACKNOWLEDGMENT.content(0, acknowledgment(functionalGroup))),
                                seed()))
                .collect(Collectors.joining());
    }

    private static List<Segment> acknowledgment(FunctionalGroup functionalGroup) {
        Segment gs = functionalGroup.group().header();
        List<Segment> body = new ArrayList<>(List.of(Segment.of("AK1", gs.get(1), gs.get(6), gs.get(8))));
        int accepted = 0;
        for (Batch batch : functionalGroup.group().errors().isEmpty() ? functionalGroup.batches() : List.<Batch>of()) {
            Segment st = batch.set().header();
            body.add(Segment.of("AK2", st.get(1), st.get(2), st.get(3)));
            batch.errors().stream()
                    .map(EnvelopeError::detail)
                    .filter(Segment::exists)
                    .forEach(body::add);
            body.add(withCodes("IK5", List.of(batch.errors().isEmpty() ? "A" : "R"), batch.errors()));
            accepted += batch.errors().isEmpty() ? 1 : 0;
        }
        int sets = functionalGroup.batches().size();
        String partly = accepted == sets ? "A" : "P";
        body.add(withCodes(
                "AK9",
                List.of(accepted == 0 ? "R" : partly, sets, sets, accepted),
                functionalGroup.group().errors()));
        return body;
    }

    private static Segment withCodes(String tag, List<?> first, List<EnvelopeError> errors) {
        List<Object> elements = new ArrayList<>(first);
        errors.stream().map(EnvelopeError::code).distinct().forEach(elements::add);
        return Segment.of(tag, elements.toArray());
    }

    /**
     * Returns the X12 277CA claim status reports, one for each transaction set that passed the syntax check. Returns an
     * empty string if no transaction set passed. The result of the syntax check itself is reported separately, in the
     * 999 acknowledgment.
     */
    String status() {
        Iterator<ClaimStatus> claims = claims().iterator();
        StringBuilder text = new StringBuilder();
        for (FunctionalGroup functionalGroup : file.parts()) {
            Route route = Route.replyTo(
                    functionalGroup.interchange(), functionalGroup.group().header(), changed());
            List<Content> sets = new ArrayList<>();
            for (Batch batch : functionalGroup.batches()) {
                List<Status277Writer.Item> own = new ArrayList<>();
                batch.claims().forEach(claim -> own.add(Status277Writer.Item.of(claims.next())));
                if (!own.isEmpty()) {
                    sets.add(Kind.STATUS.content(
                            sets.size(),
                            Status277Writer.of(own, route, received().toLocalDate())));
                }
            }
            text.append(sets.isEmpty() ? "" : route.write(Kind.STATUS, sets, seed()));
        }
        return text.toString();
    }

    /** Returns this report as JSON, for clients that do not read X12. */
    ObjectNode json() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        file.problems().forEach(json.putArray("problems")::add);
        ArrayNode list = json.putArray("claims");
        for (ClaimStatus claimStatus : claims()) {
            ObjectNode claim = list.addObject()
                    .put("number", claimStatus.claim.number())
                    .put("message", claimStatus.message.id())
                    .put("state", claimStatus.message.state().wire());
            if (!claimStatus.reason().isEmpty()) {
                claim.put("reason", claimStatus.reason());
            }
            claimStatus
                    .warnings()
                    .forEach(warning -> claim.withArray("warnings").add(warning));
            if (claimStatus.isClaim()) {
                claim.put("claim", "Claim/" + claimStatus.claim.id());
            }
        }
        ObjectNode responses = json.putObject("answers").put("999", acknowledgment());
        String status = status();
        if (!status.isEmpty()) {
            responses.put("277", status);
        }
        return json;
    }

    private String seed() {
        return messages.get(0).id();
    }

    private LocalDateTime received() {
        return LocalDateTime.ofInstant(messages.get(0).received(), zone);
    }

    private LocalDateTime changed() {
        Instant last = messages.stream()
                .map(JournalEntry::changed)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        return LocalDateTime.ofInstant(last, zone);
    }
}
