/** The web page that shows a patient record in a browser: its static files and its sign-in settings. */
package health.countersign.page;
