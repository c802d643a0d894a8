/**
 * The form in which the member service reports a clinical warning, and in which the gateway and the CLI read it. The
 * checks that produce the warnings are in {@code services/member/clinical}.
 */
package health.countersign.chart.warning;
