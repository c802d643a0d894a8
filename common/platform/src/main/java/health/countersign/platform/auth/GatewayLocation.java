package health.countersign.platform.auth;

import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The location of the organization's gateway. A member service trusts this address with its users' access tokens.
 *
 * @param url the base URL of the gateway's HTTP API
 * @param addressFile the file in which a gateway on the same machine records its address each time it starts
 */
public record GatewayLocation(Optional<URI> url, Optional<Path> addressFile) {
    /** The settings of an organization without a gateway. */
    public static final GatewayLocation NONE = new GatewayLocation(Optional.empty(), Optional.empty());

    public GatewayLocation {
        if (url.isPresent() && addressFile.isPresent()) {
            throw new IllegalArgumentException("must set either 'url' or 'address-file', but not both");
        }
        if (url.filter(address -> !isBaseUrl(address)).isPresent()) {
            throw new IllegalArgumentException("must specify an http or https URL without a query for 'url'");
        }
    }

    private static boolean isBaseUrl(URI address) {
        return address.getHost() != null && address.toString().matches("https?://[^?#]+");
    }
}
