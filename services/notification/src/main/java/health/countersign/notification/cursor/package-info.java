/** How far a subscriber is, and that as the cursor which it keeps. */
package health.countersign.notification.cursor;
