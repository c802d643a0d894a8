package health.countersign.member.fhir;

import health.countersign.member.attachment.AttachmentFiles;
import health.countersign.member.content.Attachment;
import health.countersign.member.content.Attachment.Named;
import health.countersign.member.fhir.Binaries.Binary;
import health.countersign.member.fhir.response.FhirAnswer;
import health.countersign.platform.InTurn;
import health.countersign.platform.http.Answer;
import health.countersign.platform.http.ProblemException;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** Sends answers with the files that they name, piece after piece. A damaged file ends the connection. */
record Downloads(AttachmentFiles files) {
    private static final String MISSING =
            "199 - \"This service has not fetched an attachment yet: its data is missing\"";

    /** An answer in JSON, with its attachments as they were sent. */
    Future<Void> send(RoutingContext context, Answer answer) {
        byte[] json = answer.body().getBytes();
        List<Named> all = Attachment.in(json);
        if (all.isEmpty()) {
            return FhirAnswer.send(context, answer);
        }
        List<Named> here = new ArrayList<>();
        return InTurn.each(all, named -> isReplaced(named, json).map(replaced -> replaced && here.add(named)))
                .compose(v -> send(
                        context,
                        all.stream().anyMatch(named -> named.inline() && !here.contains(named))
                                ? answer.with("warning", MISSING)
                                : answer,
                        json,
                        here));
    }

    private Future<Boolean> isReplaced(Named named, byte[] json) {
        return named.inline() ? files.has(named.attachment().file()) : Future.succeededFuture(json[named.end()] == ',');
    }

    private Future<Void> send(RoutingContext context, Answer answer, byte[] json, List<Named> replaced) {
        Output output = new Output(context, answer);
        Future<Void> sent = Future.succeededFuture();
        int copied = 0;
        for (Named named : replaced) {
            Buffer before = Buffer.buffer().appendBytes(json, copied, named.begin() - copied);
            sent = sent.compose(v -> named.inline()
                    ? data(output.add(before), named.attachment())
                    : Future.succeededFuture(output.add(before)).mapEmpty());
            copied = named.inline() ? named.end() : named.end() + 1;
        }
        Buffer rest = Buffer.buffer().appendBytes(json, copied, json.length - copied);
        return output.end(sent.onSuccess(v -> output.add(rest)));
    }

    private Future<Void> data(Output output, Attachment attachment) {
        output.add(Buffer.buffer("\"data\":\""));
        return files.read(attachment, piece -> output.write(Base64.getEncoder().encode(piece)))
                .onSuccess(v -> output.add(Buffer.buffer("\"")));
    }

    /** A file as it is; a browser that gets it runs nothing of it. */
    Future<Void> send(RoutingContext context, Binary binary) {
        Map<String, String> headers = Map.of(
                "content-type",
                binary.contentType(),
                "content-length",
                String.valueOf(binary.attachment().size()),
                "content-disposition",
                "attachment",
                "content-security-policy",
                "sandbox",
                "etag",
                etag(binary));
        Output output = new Output(context, new Answer(200, headers, Buffer.buffer()));
        return output.end(files.read(binary.attachment(), output::write));
    }

    /** A Binary never changes. */
    static String etag(Binary binary) {
        return "W/\"" + binary.attachment().file() + "\"";
    }

    /** Begins its answer with the first piece of a file, so that until then a failure can be told. */
    private static final class Output {
        private final HttpServerResponse response;
        private final Answer head;
        private Buffer waiting = Buffer.buffer();
        private boolean begun;

        Output(RoutingContext context, Answer head) {
            this.response = context.response();
            this.head = head;
        }

        Output add(Buffer text) {
            waiting.appendBuffer(text);
            return this;
        }

        Future<Void> write(byte[] piece) {
            if (!begun) {
                if (response.headWritten()) {
                    return Future.failedFuture("the request took too long, and was answered so");
                }
                begun = true;
                response.setStatusCode(head.status()).setChunked(!head.headers().containsKey("content-length"));
                head.headers().forEach(response::putHeader);
            }
            Buffer next = waiting.appendBytes(piece);
            waiting = Buffer.buffer();
            return response.write(next);
        }

        /** That the caller has gone is no failure. */
        Future<Void> end(Future<Void> sent) {
            return sent.compose(v -> write(new byte[0]))
                    .compose(v -> response.end())
                    .recover(failure ->
                            failure instanceof ProblemException ? Future.failedFuture(failure) : gone(failure));
        }

        private Future<Void> gone(Throwable failure) {
            return response.closed() || response.ended() || failure instanceof IOException
                    ? Future.succeededFuture()
                    : Future.failedFuture(failure);
        }
    }
}
