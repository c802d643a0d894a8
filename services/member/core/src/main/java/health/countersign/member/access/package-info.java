/** Defines the token scopes, and decides which stored entries a caller may read and write. */
package health.countersign.member.access;
