/**
 * Streams the lifecycle of every change to authorized subscribers over WebSocket and server-sent events, and serves the
 * dashboard. Streams resume from a cursor and never skip events silently. Notifications carry only codes and JSON
 * pointers, never plaintext patient data.
 */
package health.countersign.notification;
