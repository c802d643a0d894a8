package health.countersign.ledger.tendermint;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/**
 * Writes Tendermint's Amino 0.14 encoding. As in Protocol Buffers 3, fields are in ascending order and are omitted if
 * zero or empty (Tendermint 0.31, spec/blockchain/encoding.md).
 */
final class AminoEncoder {
    private static final int VARINT = 0;
    private static final int FIXED64 = 1;
    private static final int LENGTH_DELIMITED = 2;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    /** Encodes a standalone unsigned varint: groups of seven bits, least significant first. */
    static byte[] uvarint(long value) {
        AminoEncoder bytes = new AminoEncoder();
        bytes.writeVarint(value);
        return bytes.array();
    }

    /**
     * Encodes a byte string as a standalone value, not as a field of a structure. A non-empty string gets a length
     * prefix. An empty string produces no output at all.
     */
    static byte[] item(byte[] value) {
        return value.length == 0 ? value : delimited(value);
    }

    static byte[] text(String value) {
        return item(value.getBytes(StandardCharsets.UTF_8));
    }

    /** Encodes a byte string with a length prefix. */
    static byte[] delimited(byte[] value) {
        AminoEncoder bytes = new AminoEncoder();
        bytes.writeVarint(value.length);
        bytes.out.writeBytes(value);
        return bytes.array();
    }

    AminoEncoder varint(int field, long value) {
        if (value != 0) {
            writeKey(field, VARINT);
            writeVarint(value);
        }
        return this;
    }

    AminoEncoder fixed64(int field, long value) {
        if (value != 0) {
            writeKey(field, FIXED64);
            for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
                out.write((int) (value >>> shift));
            }
        }
        return this;
    }

    AminoEncoder bytes(int field, byte[] value) {
        if (value.length > 0) {
            writeKey(field, LENGTH_DELIMITED);
            out.writeBytes(delimited(value));
        }
        return this;
    }

    byte[] array() {
        return out.toByteArray();
    }

    private void writeKey(int field, int type) {
        writeVarint((long) field << 3 | type);
    }

    private void writeVarint(long value) {
        long rest = value;
        while ((rest & ~0x7FL) != 0) {
            out.write((int) (rest & 0x7F) | 0x80);
            rest >>>= 7;
        }
        out.write((int) rest);
    }
}
