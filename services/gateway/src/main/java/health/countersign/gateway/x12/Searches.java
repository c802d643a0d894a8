package health.countersign.gateway.x12;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/** What all questions to the organization's service need. */
final class Searches {
    private Searches() {}

    /** A value in a FHIR search. */
    static String escaped(String value) {
        return value.replaceAll("[\\\\,|$]", "\\\\$0");
    }

    static String parameter(String name, Object value) {
        return name + "=" + URLEncoder.encode(value.toString(), StandardCharsets.UTF_8);
    }

    /** Asks one question after the other, and gives the answers in their order. Each must take a turn of the loop. */
    static <Q, A> Future<List<A>> inTurn(Collection<Q> questions, Function<Q, Future<A>> ask) {
        List<A> answers = new ArrayList<>();
        return next(List.copyOf(questions), ask, answers, Promise.promise());
    }

    private static <Q, A> Future<List<A>> next(
            List<Q> questions, Function<Q, Future<A>> ask, List<A> answers, Promise<List<A>> all) {
        if (answers.size() == questions.size()) {
            all.complete(answers);
        } else {
            Future.succeededFuture(questions.get(answers.size()))
                    .compose(ask)
                    .onSuccess(answer -> {
                        answers.add(answer);
                        next(questions, ask, answers, all);
                    })
                    .onFailure(all::fail);
        }
        return all.future();
    }
}
