package health.countersign.domain;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The blockchain of a consortium's ledger and the validators that may commit blocks to it. Block proofs are verified
 * against it.
 *
 * @param chain the chain id, as in Tendermint's genesis file
 * @param validators all validators, sorted by address, which is the order in which blocks hash them
 */
public record LedgerChain(String chain, List<Validator> validators) {
    private static final int MAX_CHAIN_ID_LENGTH = 50;
    private static final int MAX_VALIDATORS = 256;

    public LedgerChain {
        validators = List.copyOf(validators);
        Set<PublicKey> keys = new HashSet<>();
        validators.forEach(validator -> keys.add(validator.key()));
        if (!chain.matches("[!-~]{1," + MAX_CHAIN_ID_LENGTH + "}")) {
            throw new IllegalArgumentException("a chain id must be 1 to 50 visible ASCII characters");
        }
        if (validators.isEmpty() || validators.size() > MAX_VALIDATORS || keys.size() != validators.size()) {
            throw new IllegalArgumentException("a chain must have 1 to 256 validators, without duplicates");
        }
    }

    /**
     * A validator that may vote for blocks.
     *
     * @param power the voting power, from 1 to 2^40
     */
    public record Validator(PublicKey key, long power) {
        private static final long MAX_POWER = 1L << 40;

        public Validator {
            if (power < 1 || power > MAX_POWER) {
                throw new IllegalArgumentException("a validator's voting power must be between 1 and 2^40");
            }
        }

        private Object tree() {
            return List.of(key.base64(), power);
        }

        private static Validator of(Object tree) {
            List<?> pair = JsonTrees.tuple(tree, 2);
            return new Validator(new PublicKey((String) pair.get(0)), (Long) pair.get(1));
        }
    }

    /** Returns the total voting power of all validators. */
    public long power() {
        return validators.stream().mapToLong(Validator::power).sum();
    }

    /** Returns the JSON tree that is stored in the annex. */
    public Map<String, Object> tree() {
        return JsonTrees.object("chain", chain, "validators", JsonTrees.list(validators, Validator::tree));
    }

    /** Parses a chain strictly. */
    public static LedgerChain of(Object tree) {
        return StrictObjectReader.read(
                tree, fields -> new LedgerChain(fields.string("chain"), fields.list("validators", Validator::of)));
    }
}
