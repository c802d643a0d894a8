package health.countersign.validator.stream;

import java.util.Map;
import org.apache.kafka.streams.state.RocksDBConfigSetter;
import org.rocksdb.Options;

/** Sizes the RocksDB write buffers for a few lanes on a small machine. The defaults use 100 MB per lane. */
public final class RocksDbWriteBufferConfig implements RocksDBConfigSetter {
    private static final long WRITE_BUFFER = 8L * 1024 * 1024;
    private static final int WRITE_BUFFERS = 2;
    private static final double BLOOM_FILTER_SHARE = 0.02;

    @Override
    public void setConfig(String storeName, Options options, Map<String, Object> configs) {
        options.setWriteBufferSize(WRITE_BUFFER);
        options.setMaxWriteBufferNumber(WRITE_BUFFERS);
        // Most lookups are for keys that do not exist, and a Bloom filter answers them without searching the buffer.
        options.setMemtablePrefixBloomSizeRatio(BLOOM_FILTER_SHARE);
        options.setMemtableWholeKeyFiltering(true);
    }

    @Override
    public void close(String storeName, Options options) {
        // There is nothing to close, because the setConfig method allocates no resources.
    }
}
