/**
 * Formats a patient's record for the terminal. It shows the same information as the web page for records ({@code
 * services/member/page/src/main/resources/record}).
 */
package health.countersign.app.chart;
