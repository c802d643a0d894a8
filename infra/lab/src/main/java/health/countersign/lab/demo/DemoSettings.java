package health.countersign.lab.demo;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The settings of a demo.
 *
 * @param input a file or folder with FHIR resources; if absent, the bundled patients are used
 * @param inFlight the maximum number of patient groups that are submitted concurrently
 * @param allowRefused whether the demo still succeeds if entries are refused or left out
 */
public record DemoSettings(Optional<Path> input, int inFlight, boolean allowRefused) {}
