package health.countersign.lab.demo;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The settings of a demo.
 *
 * @param input a file or folder with FHIR resources; if absent, the built-in sample patients are used
 * @param inFlight the maximum number of patients whose records are submitted concurrently
 * @param allowRefused whether the demo still succeeds if entries are refused or not sent
 */
public record DemoSettings(Optional<Path> input, int inFlight, boolean allowRefused) {}
