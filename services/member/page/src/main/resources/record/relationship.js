// The rules of the protocol feature `relationships`: docs/reference/protocol.md, "Relationships".
import { digest } from './hashes.js';

/**
 * @typedef {{provider: string, payer: string | null}} Relationship
 * @typedef {[string, string | null]} Touch
 * @typedef {{card: string, section: string, author: string, parties: string[] | null, touches: Touch[], erasure?: object,
 *     audience?: {members: string[]}, relationship?: Relationship}} Header
 * @typedef {Header & {audience: {members: string[]}, relationship: Relationship}} ClaimHeader
 * @typedef {{forms: string[], members: Map<string, unknown>, all: {members: Map<string, unknown>}[],
 *     reads: (organization: string, section: string) => boolean,
 *     names: (parties: string[] | null, organization: string) => boolean}} ConsortiumVersion
 */

const RESERVED_PREFIX = 'ffffffffffff';
const CLAIM_SECTIONS = ['billing', 'insurance'];
const PUBLIC_NAMES = ['card', ...['identity', 'medical', 'consent', ...CLAIM_SECTIONS].flatMap((section) => [`keys|${section}`, `erasure|${section}`])];
const DIRECTORY_OR_CHECK = /^(0{8}|f{8})-.{4}-8/;

/** @type {(touch: Touch) => boolean} */
const isReserved = ([key]) => key.startsWith(RESERVED_PREFIX);

/** @type {(card: string, name: string) => string} */
const publicKey = (card, name) => digest('touch', [card, name]).slice(0, 32);

/** @type {(card: string, relationship: Relationship) => string} */
const relationshipKey = (card, { provider, payer }) => RESERVED_PREFIX + publicKey(card, `relationship|${provider}|${payer ?? ''}`).slice(RESERVED_PREFIX.length);

/** @type {(relationship: Relationship) => string[]} */
const sidesOf = ({ provider, payer }) => (payer === null ? [provider] : [provider, payer]);

/**
 * An older entry joins a relationship only with the signature of its author.
 *
 * @type {(header: Header, base: Header) => boolean}
 */
function mayReplace({ relationship, section, author }, base) {
  if (!relationship || base.relationship) return relationship?.provider === base.relationship?.provider && relationship?.payer === base.relationship?.payer;
  return base.section === section && [author, ...sidesOf(relationship)].includes(base.author);
}

/**
 * Returns the touches of a change without that of its relationship, which replaces no entry.
 *
 * @type {(header: Header) => Touch[]}
 */
export const entryTouches = ({ touches }) => touches.filter((touch) => !isReserved(touch));

/**
 * Returns whether a header's `relationship` has the right shape and fits the other fields.
 *
 * @type {(header: any) => boolean}
 */
export const isWellFormedRelationship = ({ relationship, section, audience, handover, readers }) => typeof relationship?.provider === 'string'
  && (relationship.payer === null || typeof relationship.payer === 'string') && Object.keys(relationship).length === 2
  && CLAIM_SECTIONS.includes(section) && audience !== undefined && handover === undefined && readers === undefined;

/** Applies the rules under one version of the consortium. They replace a section's writers and its policy. */
export class RelationshipRules {
  #version;

  /** @param {ConsortiumVersion} version */
  constructor(version) { this.#version = version; }

  get #isEnabled() { return this.#version.forms.includes('relationships'); }

  /**
   * Returns whether a change has a relationship where it needs one, and no other public touch key with it.
   *
   * @param {Header} header
   */
  hasValidForm({ card, section, touches, erasure, audience, relationship }) {
    if (!this.#isEnabled) return !relationship;
    const reserved = touches.filter(isReserved);
    if (!relationship) return !reserved.length && (erasure !== undefined || !(section === 'billing' || (section === 'insurance' && audience)));
    return reserved.length === 1 && reserved[0][0] === relationshipKey(card, relationship)
      && !PUBLIC_NAMES.map((name) => publicKey(card, name)).some((key) => touches.some(([touched]) => touched === key))
      && sidesOf(relationship).every((side) => this.#version.all.some(({ members }) => members.has(side)));
  }

  /** @param {Header} header */
  needsNoSectionKey({ section, erasure, relationship }) {
    return relationship !== undefined || (erasure !== undefined && this.#isEnabled && CLAIM_SECTIONS.includes(section));
  }

  /**
   * Returns whether a change replaces only items of its own relationship, and starts one only if its provider is a party.
   *
   * @param {Header} header
   * @param {(change: string) => Header | undefined} headerOf looks up a base. An unknown base passes.
   */
  ownsBases(header, headerOf) {
    if (!this.#isEnabled) return true;
    const bases = entryTouches(header).flatMap(([, base]) => (base === null ? [] : headerOf(base) ?? []));
    if (!bases.every((base) => mayReplace(header, base))) return false;
    if (!header.relationship || this.#version.names(header.parties, header.relationship.provider)) return true;
    // A change from before the feature could have any touch key, so it does not start a relationship.
    const previous = header.touches.find(isReserved)?.[1];
    return typeof previous === 'string' && (headerOf(previous) ?? header).relationship !== undefined;
  }

  /** @param {ClaimHeader} header */
  mayWrite({ author, card, section }) { return this.#version.reads(author, section) && !DIRECTORY_OR_CHECK.test(card); }

  /**
   * @param {ClaimHeader} header
   * @param {string} organization
   */
  mayRespond(header, organization) {
    return this.#version.members.has(organization) && ([...sidesOf(header.relationship), ...header.audience.members].includes(organization)
      || (this.#others(header).isAuthorAlone && this.#version.names(header.parties, organization)));
  }

  /**
   * The provider, the payer and a second reader sign. If the author is alone, any other party approves.
   *
   * @param {ClaimHeader} header
   * @param {string[]} approved
   */
  isQuorum(header, approved) {
    const { sides, readers, isAuthorAlone } = this.#others(header);
    if (isAuthorAlone) return approved.some((id) => this.#version.names(header.parties, id));
    return sides.every((id) => approved.includes(id)) && (!readers.length || readers.some((id) => approved.includes(id)));
  }

  /**
   * Returns the current members of a change's relationship, other than its author.
   *
   * @param {ClaimHeader} header
   */
  #others({ author, section, audience, relationship }) {
    const sides = sidesOf(relationship).filter((id) => id !== author && this.#version.members.has(id));
    const readers = audience.members.filter((id) => id !== author && this.#version.reads(id, section));
    return { sides, readers, isAuthorAlone: !sides.length && !readers.length };
  }
}
