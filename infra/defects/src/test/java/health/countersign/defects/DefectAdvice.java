package health.countersign.defects;

import health.countersign.domain.BatchValidityCondition;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.SignatureVerifier;
import health.countersign.ledger.Ledger;
import health.countersign.ledger.LedgerException.LedgerRefused;
import health.countersign.ledger.Transaction;
import health.countersign.platform.auth.CallerRole;
import health.countersign.store.ledger.LaneHeadTable;
import io.vertx.core.Promise;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.bytebuddy.asm.Advice.Argument;
import net.bytebuddy.asm.Advice.FieldValue;
import net.bytebuddy.asm.Advice.OnMethodEnter;
import net.bytebuddy.asm.Advice.OnMethodExit;
import net.bytebuddy.asm.Advice.OnNonDefaultValue;
import net.bytebuddy.asm.Advice.Return;
import net.bytebuddy.asm.Advice.This;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.Record;

/**
 * Byte Buddy advice that injects defects. The code of each advice method is inlined at the start or the end of the
 * target method, so that code may use only public members. An advice method changes the target's arguments or return
 * value by assigning to its own parameters.
 */
@SuppressWarnings("UnusedVariable")
final class DefectAdvice {
    private DefectAdvice() {}

    /** Skips the target method's body. The method then returns the default value of its return type, such as false. */
    static final class DoesNothing {
        @OnMethodEnter(skipOn = OnNonDefaultValue.class)
        static boolean enter() {
            return HitCounter.hit();
        }
    }

    static final class ReturnsTrue {
        @OnMethodExit
        static void exit(@Return(readOnly = false) boolean result) {
            result = HitCounter.hit();
        }
    }

    static final class ReturnsEmptyOptional {
        @OnMethodExit
        static void exit(@Return(readOnly = false) Optional<?> found) {
            HitCounter.hit();
            found = Optional.empty();
        }
    }

    static final class ReturnsEmptyList {
        @OnMethodExit
        static void exit(@Return(readOnly = false) List<?> listed) {
            HitCounter.hit();
            listed = List.of();
        }
    }

    static final class ReturnsEmptySet {
        @OnMethodExit
        static void exit(@Return(readOnly = false) Set<?> found) {
            HitCounter.hit();
            found = Set.of();
        }
    }

    static final class ReturnsEmptyMap {
        @OnMethodExit
        static void exit(@Return(readOnly = false) Map<?, ?> found) {
            HitCounter.hit();
            found = Map.of();
        }
    }

    static final class EmptiesEachResult {
        @OnMethodExit
        static void exit(@Return(readOnly = false) List<?> results) {
            HitCounter.hit();
            results = Collections.nCopies(results.size(), Optional.empty());
        }
    }

    static final class Trusts202 {
        @OnMethodEnter(skipOn = OnNonDefaultValue.class)
        static boolean enter(
                @FieldValue("ledger") Ledger ledger,
                @FieldValue("tx") Transaction tx,
                @FieldValue("outcome") Promise<Optional<LedgerRefused>> outcome) {
            DefectImplementations.commitOnAccept(ledger.post(tx), outcome);
            return HitCounter.hit();
        }
    }

    static final class GivesUp {
        @OnMethodEnter(skipOn = OnNonDefaultValue.class)
        static boolean enter(@FieldValue("outcome") Promise<Optional<LedgerRefused>> outcome) {
            outcome.tryComplete(Optional.of(new LedgerRefused("Timeout", "no answer")));
            return HitCounter.hit();
        }
    }

    static final class IgnoresBases {
        @OnMethodExit
        static void exit(@Return(readOnly = false) Optional<BatchValidityCondition> violation) {
            if (violation.equals(Optional.of(BatchValidityCondition.BASES))) {
                HitCounter.hit();
                violation = Optional.empty();
            }
        }
    }

    static final class AdvancesFromAnyHead {
        @OnMethodEnter
        static void enter(
                @This LaneHeadTable lanes,
                @Argument(0) int lane,
                @Argument(value = 1, readOnly = false) LaneHeadTable.Head from) {
            HitCounter.hit();
            from = lanes.head(lane).orElseThrow();
        }
    }

    static final class EverybodyReads {
        @OnMethodExit
        static void exit(
                @This ConsortiumDocument document,
                @Argument(1) Parties parties,
                @Return(readOnly = false) List<OrganizationId> readers) {
            HitCounter.hit();
            readers = DefectImplementations.allParties(document, parties);
        }
    }

    static final class IsAnHourLate {
        @OnMethodExit
        static void exit(@Return(readOnly = false) Instant deadline) {
            HitCounter.hit();
            deadline = deadline.plus(Duration.ofHours(1));
        }
    }

    static final class ReadsTheLocalClock {
        @OnMethodEnter
        static void enter(
                @FieldValue("context") ProcessorContext<byte[], byte[]> context,
                @Argument(value = 0, readOnly = false) Record<byte[], byte[]> record) {
            HitCounter.hit();
            record = record.withTimestamp(context.currentSystemTimeMs());
        }
    }

    static final class TakesEitherKey {
        @OnMethodEnter
        static void enter(
                @FieldValue("document") ConsortiumDocument document,
                @Argument(value = 3, readOnly = false) SignatureVerifier verifier) {
            HitCounter.hit();
            verifier = DefectImplementations.withEitherKey(document, verifier);
        }
    }

    static final class TakesAWorkingKey {
        @OnMethodEnter
        static void enter(
                @Argument(0) ConsortiumDocument document,
                @Argument(value = 3, readOnly = false) SignatureVerifier verifier) {
            HitCounter.hit();
            verifier = DefectImplementations.withEitherKey(document, verifier);
        }
    }

    static final class TakesAGuardianForThePatient {
        @OnMethodExit
        static void exit(@Argument(0) Optional<String> launchPatient, @Return(readOnly = false) CallerRole role) {
            if (role == CallerRole.GUARDIAN && launchPatient.isPresent()) {
                HitCounter.hit();
                role = CallerRole.PATIENT;
            }
        }
    }

    static final class NeedsEverybody {
        @OnMethodExit
        static void exit(
                @FieldValue("old") ConsortiumDocument old,
                @FieldValue("agreeing") Set<OrganizationId> agreeing,
                @Return(readOnly = false) boolean enough) {
            HitCounter.hit();
            enough = agreeing.size() == old.organizations().size();
        }
    }
}
