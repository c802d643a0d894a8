package health.countersign.app.command;

import health.countersign.app.client.Api;
import health.countersign.app.client.Blocking;
import health.countersign.app.client.RefusedException;
import health.countersign.app.client.Reply;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Exit;
import health.countersign.app.console.ShellLine;
import health.countersign.app.consortium.LocalTokens;
import health.countersign.app.consortium.Scopes;
import health.countersign.domain.OrganizationId;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Who calls which service: on this machine by {@code --dir} and {@code --as}, elsewhere by address and token. */
public final class CallerOptions {
    private static final String SUBJECT = "countersign-cli";
    private static final String USUAL = "hospital-a";

    @Mixin
    private DirectoryOption directory;

    @Option(
            names = "--as",
            paramLabel = "ORGANIZATION",
            description = "Organization to speak for, through its own service. Default: the only one in --dir, or "
                    + USUAL + ".")
    private String organization;

    @Option(names = "--url", paramLabel = "URL", description = "Address of the service. Default: its address in --dir.")
    private URI url;

    @Option(
            names = "--token",
            paramLabel = "TOKEN",
            description = "Token to use. Default: a new one from the issuer in --dir.")
    private String token;

    /** The consortium of this machine that {@code --dir} names. */
    DirectoryOption directory() {
        return directory;
    }

    /** The organization for which the caller speaks. */
    OrganizationId organization() {
        String name = name();
        if (url == null) {
            return directory.member("--as", name);
        }
        try {
            return new OrganizationId(name);
        } catch (IllegalArgumentException malformed) {
            throw new CommandFailure(Exit.USAGE, name + " is not the id of an organization", malformed);
        }
    }

    private String name() {
        return organization == null ? directory.only().orElse(USUAL) : organization;
    }

    /** Adds the same options to another command, without the token. */
    ShellLine in(ShellLine command) {
        directory.in(command);
        if (organization != null && !organization.equals(directory.only().orElse(USUAL))) {
            command.and("--as", organization);
        }
        return url == null ? command : command.and("--url", url);
    }

    /** A token for each request to the organization's service. */
    Supplier<String> token() {
        return tokenFor(this::organization);
    }

    /** The same for an organization that is worked out only if the caller gives no token. */
    Supplier<String> tokenFor(Supplier<OrganizationId> speaker) {
        if (token != null) {
            return () -> token;
        }
        LocalTokens issuer = LocalTokens.of(directory.files());
        OrganizationId id = speaker.get();
        return () -> issuer.tokenAt(id, id, SUBJECT, Scopes.ALL);
    }

    /** The address that the caller gave. */
    Optional<URI> url() {
        return Optional.ofNullable(url);
    }

    /** A token for each stream; one at another address than that of --dir is the organization's own. */
    Supplier<String> watchingToken() {
        return token((issuer, id) ->
                url == null ? issuer.watching(id, SUBJECT, Scopes.ALL) : issuer.token(id, SUBJECT, Scopes.ALL));
    }

    private Supplier<String> token(BiFunction<LocalTokens, OrganizationId, String> issue) {
        if (token != null) {
            return () -> token;
        }
        LocalTokens issuer = LocalTokens.of(directory.files());
        OrganizationId id = organization();
        return () -> issue.apply(issuer, id);
    }

    /** The organization's service. */
    URI service() {
        if (url != null) {
            return url;
        }
        return directory.addresses().services().get(organization());
    }

    /** The service of an organization, called for itself: any of this machine, or the one at the given address. */
    Api service(Vertx vertx, OrganizationId id) {
        if (isElsewhere()) {
            return Api.of(vertx, service(), token());
        }
        LocalTokens issuer = LocalTokens.of(directory.files());
        return Api.of(
                vertx, directory.addresses().services().get(id), () -> issuer.tokenAt(id, id, SUBJECT, Scopes.ALL));
    }

    /** Whether only one service can be spoken to, at an address or with a token of the caller. */
    boolean isElsewhere() {
        return url != null || token != null;
    }

    /** Where streams are served. */
    URI notification() {
        return url != null ? url : directory.addresses().notification();
    }

    /** Checks the id of a card, after checking that there is a service to ask. */
    String card(String text) {
        service();
        return ArgumentCheck.card(text).value();
    }

    /** The answer of the organization's service; a problem ends the command. */
    Reply ask(Function<Api, Future<Reply>> request) {
        return done(reply(request));
    }

    /** The same, whatever it answers. */
    Reply reply(Function<Api, Future<Reply>> request) {
        URI service = service();
        Supplier<String> tokens = token();
        return reply(service, vertx -> request.apply(Api.of(vertx, service, tokens)));
    }

    /** A problem ends the command. */
    static Reply done(Reply reply) {
        if (!reply.isDone()) {
            throw new CommandFailure(Exit.NO, reply.problem(), new RefusedException(reply));
        }
        return reply;
    }

    /** What any service answers. */
    static Reply reply(URI service, Function<Vertx, Future<Reply>> request) {
        return reached(service, () -> Blocking.run(request));
    }

    /** Does something over the network. If that fails, the command ends with a sentence that names the service. */
    static <T> T reached(URI service, Callable<T> work) {
        try {
            return work.call();
        } catch (RuntimeException broken) {
            throw broken;
        } catch (Exception unreachable) { // futures hand on what sockets fail with, undeclared
            throw CommandFailure.unreachable(
                    "%s cannot be reached: %s".formatted(service, unreachable.getMessage()), unreachable);
        }
    }
}
