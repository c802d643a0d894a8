package health.countersign.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.PublicKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConditionsTest {
    private static final Random RANDOM = new Random(20_260_102);
    private static final List<String> KEYS = keys(80);

    @Test
    void fingerprintAndCostMatchSpecification() {
        for (int i = 0; i < 300; i++) {
            SpendingCondition condition = condition(RANDOM.nextInt(4), new ArrayList<>(KEYS));

            assertThat(condition.uri()).isEqualTo(ReferenceConditionEncoder.uri(condition));
            assertThat(SpendingCondition.of(condition.details())).isEqualTo(condition);
        }
    }

    @Test
    void fulfillmentMatchesSpecificationAndItsCondition() {
        for (int i = 0; i < 300; i++) {
            SpendingCondition condition = condition(RANDOM.nextInt(4), new ArrayList<>(KEYS));
            ReferenceConditionEncoder.Fulfilled fulfilled = ReferenceConditionEncoder.fulfill(condition, RANDOM);

            String text = fulfilled.ours().text();

            assertThat(text).isEqualTo(base64(fulfilled.der()));
            assertThat(Fulfillment.of(text).text()).isEqualTo(text);
            assertThat(Fulfillment.of(text).condition().uri()).isEqualTo(condition.uri());
        }
    }

    @Test
    void differentSignatureCountGivesDifferentCondition() {
        SpendingCondition.Threshold condition = threshold(2, 4);
        for (int others : new int[] {1, 3}) {
            ReferenceConditionEncoder.Fulfilled fulfilled =
                    ReferenceConditionEncoder.fulfill(new SpendingCondition.Threshold(others, condition.of()), RANDOM);

            assertThat(fulfilled.ours().condition().uri()).isNotEqualTo(condition.uri());
        }
    }

    @Test
    void noOtherBytesAreReadAsTheSameFulfillment() {
        SpendingCondition condition = condition(2, new ArrayList<>(KEYS));
        byte[] der = ReferenceConditionEncoder.fulfill(condition, RANDOM).der();
        int read = 0;
        for (int i = 0; i < der.length; i++) {
            byte[] changed = der.clone();
            changed[i] ^= (byte) (1 << i % 8);
            read += parsesAs(changed, condition) ? 1 : 0;
            assertRejected(Arrays.copyOf(der, i));
        }
        // Parsing does not verify signatures, so it does not notice a corrupted byte inside a signature. The variable
        // "read" counts the unnoticed corruptions, and must be 64 per signature, one for each byte. Corrupting any
        // other byte must make parsing fail or yield a different spending condition.
        assertThat(read).isEqualTo(64 * Fulfillment.of(base64(der)).signatures().size());
        assertRejected(Arrays.copyOf(der, der.length + 1));
    }

    private static boolean parsesAs(byte[] der, SpendingCondition condition) {
        try {
            Fulfillment read = Fulfillment.of(base64(der));
            assertThat(read.text()).isEqualTo(base64(der));
            return read.condition().uri().equals(condition.uri());
        } catch (MalformedFulfillmentException malformed) {
            return false;
        }
    }

    private static void assertRejected(byte[] der) {
        assertThatThrownBy(() -> Fulfillment.of(base64(der))).isInstanceOf(MalformedFulfillmentException.class);
    }

    @Test
    void otherEncodingsOfTheSameFulfillmentAreRefused() {
        byte[] a = key(0);
        byte[] b = key(1);
        byte[] low = Arrays.compareUnsigned(a, b) < 0 ? a : b;
        byte[] high = Arrays.equals(low, a) ? b : a;
        byte[] none = ReferenceConditionEncoder.tlv(0xA1);

        Fulfillment.of(
                base64(ReferenceConditionEncoder.tlv(0xA2, ReferenceConditionEncoder.tlv(0xA0, low, high), none)));
        assertRejected(ReferenceConditionEncoder.tlv(0xA2, ReferenceConditionEncoder.tlv(0xA0, high, low), none));
        assertRejected(ReferenceConditionEncoder.tlv(0xA2, none, ReferenceConditionEncoder.tlv(0xA0, low, high)));
        assertRejected(ReferenceConditionEncoder.tlv(0xA2, ReferenceConditionEncoder.tlv(0xA0, low, high)));
        assertRejected(ReferenceConditionEncoder.tlv(0xA2, ReferenceConditionEncoder.tlv(0xA0), none));
        assertRejected(
                ReferenceConditionEncoder.tlv(0xA2, ReferenceConditionEncoder.tlv(0xA0, low), none, new byte[] {5, 0}));
        byte[] longForm = new byte[a.length + 1];
        longForm[0] = a[0];
        longForm[1] = (byte) 0x81;
        System.arraycopy(a, 1, longForm, 2, a.length - 1);
        assertRejected(longForm);
    }

    @Test
    void rejectsNonCanonicalBase64() {
        SpendingCondition twoOfThree = threshold(2, 3);
        String text =
                base64(ReferenceConditionEncoder.fulfill(twoOfThree, RANDOM).der());
        assertThat(text.length() % 4).isNotZero();

        assertThat(Fulfillment.of(text).text()).isEqualTo(text);
        for (String other : List.of(
                text + "=".repeat(4 - text.length() % 4),
                text + "A",
                text.substring(0, 5) + "\n" + text.substring(5),
                text.substring(0, text.length() - 1) + (char) (text.charAt(text.length() - 1) + 1),
                " " + text,
                "")) {
            assertThatThrownBy(() -> Fulfillment.of(other)).isInstanceOf(MalformedFulfillmentException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 50, 1_000, 5_000})
    void nestingDeeperThanThreeIsRefusedWithoutReadingDeeper(int depth) {
        byte[] der = key(0);
        for (int i = 0; i < depth && der.length < 20_000; i++) {
            der = ReferenceConditionEncoder.tlv(
                    0xA2, ReferenceConditionEncoder.tlv(0xA0, der), ReferenceConditionEncoder.tlv(0xA1));
        }
        assertRejected(der);

        Map<String, Object> details = Map.of("type", SpendingCondition.ED25519, "public_key", KEYS.get(0));
        for (int i = 0; i < depth; i++) {
            details = Map.of("type", SpendingCondition.THRESHOLD, "threshold", 1L, "subconditions", List.of(details));
        }
        Map<String, Object> deep = details;
        assertThatThrownBy(() -> SpendingCondition.of(deep)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void moreThan64LeavesAreRefused() {
        SpendingCondition.Threshold atLimit = threshold(1, 64);
        SpendingCondition.Threshold overLimit = threshold(1, 65);

        assertThat(SpendingCondition.of(atLimit.details())).isEqualTo(atLimit);
        assertThatThrownBy(() -> SpendingCondition.of(overLimit.details()))
                .isInstanceOf(IllegalArgumentException.class);
        Fulfillment.of(base64(ReferenceConditionEncoder.fulfill(atLimit, RANDOM).der()));
        assertRejected(ReferenceConditionEncoder.fulfill(overLimit, RANDOM).der());
    }

    @Test
    void moreThan16KiBAreRefused() {
        assertRejected(ReferenceConditionEncoder.tlv(0xA2, new byte[16 * 1024]));
        assertThatThrownBy(() -> Fulfillment.of("A".repeat(1_000_000)))
                .isInstanceOf(MalformedFulfillmentException.class);
    }

    @Test
    void detailsOfAnotherShapeAreRefused() {
        Map<String, Object> good = new HashMap<>(new SpendingCondition.Key(KEYS.get(0)).details());
        for (Object bad : List.of("x", 1L, List.of(), Map.of(), Map.of("type", SpendingCondition.ED25519))) {
            assertThatThrownBy(() -> SpendingCondition.of(bad)).isInstanceOf(IllegalArgumentException.class);
        }
        good.put("public_key", KEYS.get(0) + "1");
        assertThatThrownBy(() -> SpendingCondition.of(good)).isInstanceOf(IllegalArgumentException.class);
        Map<String, Object> none =
                Map.of("type", SpendingCondition.THRESHOLD, "threshold", 0L, "subconditions", List.of());
        assertThatThrownBy(() -> SpendingCondition.of(none)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void base58RoundTripsAndRejectsNonCanonicalKeys() {
        for (int i = 0; i < 200; i++) {
            byte[] bytes = new byte[RANDOM.nextInt(40)];
            RANDOM.nextBytes(bytes);
            Arrays.fill(bytes, 0, Math.min(bytes.length, RANDOM.nextInt(4)), (byte) 0);

            assertThat(Base58.decode(Base58.encode(bytes))).isEqualTo(bytes);
        }
        assertThatThrownBy(() -> Base58.decode("0OIl")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> Base58.decodeKey("1" + KEYS.get(0))).isInstanceOf(IllegalArgumentException.class);
    }

    private static byte[] key(int index) {
        return ReferenceConditionEncoder.fulfill(new SpendingCondition.Key(KEYS.get(index)), RANDOM)
                .der();
    }

    /**
     * Returns a random spending condition in which m-of-n conditions are nested to the given depth. No key occurs
     * twice.
     */
    private static SpendingCondition condition(int depth, List<String> keys) {
        if (depth == 0) {
            return new SpendingCondition.Key(keys.remove(keys.size() - 1));
        }
        int parts = 1 + RANDOM.nextInt(depth == 1 ? 6 : 3);
        List<SpendingCondition> of = new ArrayList<>();
        for (int i = 0; i < parts; i++) {
            of.add(condition(i == 0 ? depth - 1 : RANDOM.nextInt(depth), keys));
        }
        Collections.shuffle(of, RANDOM);
        return new SpendingCondition.Threshold(1 + RANDOM.nextInt(parts), of);
    }

    private static List<String> keys(int number) {
        List<String> keys = new ArrayList<>();
        for (int i = 0; i < number; i++) {
            byte[] seed = new byte[32];
            RANDOM.nextBytes(seed);
            PublicKey key = Ed25519.preferred().signingKey(seed).publicKey();
            keys.add(Base58.encode(key.bytes()));
        }
        return List.copyOf(keys);
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static SpendingCondition.Threshold threshold(int needed, int keys) {
        return new SpendingCondition.Threshold(
                needed,
                KEYS.stream()
                        .limit(keys)
                        .<SpendingCondition>map(SpendingCondition.Key::new)
                        .toList());
    }
}
