package health.countersign.consortium.vault;

import health.countersign.platform.settings.Default;
import java.nio.file.Path;

/**
 * The login to the key service with a Kubernetes service account.
 *
 * @param role the role in the key service's Kubernetes auth method
 * @param mount the path of the auth method, without the prefix {@code auth/}
 * @param jwtFile the file with the service account's token, which is read at each login
 */
public record KubernetesLoginSettings(
        String role,
        @Default("kubernetes") String mount,

        @Default("/var/run/secrets/kubernetes.io/serviceaccount/token")
        Path jwtFile) {
    public KubernetesLoginSettings {
        if (role.isBlank()) {
            throw new IllegalArgumentException("'role' must name a role of the key service's Kubernetes auth method");
        }
        if (!VaultSettings.PATH.matcher(mount).matches()) {
            throw new IllegalArgumentException(
                    "'mount' must be a path without a slash at either end, such as kubernetes");
        }
    }
}
