package health.countersign.app.command;

import picocli.CommandLine.IVersionProvider;

/** Provides the version from the JAR manifest, plus the Git commit if the launcher passes it. */
public final class VersionProvider implements IVersionProvider {
    @Override
    public String[] getVersion() {
        String version = VersionProvider.class.getPackage().getImplementationVersion();
        String commit = System.getProperty("countersign.commit", "");
        return new String[] {
            "countersign " + (version == null ? "(from the build directory)" : version)
                    + (commit.isEmpty() ? "" : " (commit " + commit + ")")
        };
    }
}
