// What the members agreed: whose keys count, and who must approve and seal, in one version of the consortium.
import { counts, fingerprintOf, isDocument } from './amendment.js';
import { base58, canonical, digest, directoryCard, isAscending, isSigned, sha256Hex, statement } from './hashes.js';
import { RelationshipRules } from './relationship.js';

const KNOWN_FORMS = [
  'admission', 'attachments', 'authorization', 'checks', 'compression', 'confidential-claims', 'consent', 'directory', 'erasure',
  'groups', 'handover', 'large-claims', 'numbers', 'relationships', 'relocation', 'restrictions', 'roles',
];

/** @type {(forms: string[]) => boolean} */
const areKnown = (forms) => forms.every((form) => KNOWN_FORMS.includes(form));

/** A policy such as `all(role:insurance, any(role:medical))` over these parties; it fails if they cannot satisfy it. */
export function resolve(text, parties, author) {
  const words = text.match(/role:[a-z0-9-]+|[a-z0-9-]+|[(),]/g);
  const unless = (holds) => { if (!holds) throw new Error(`nobody can satisfy ${text}`); };
  const next = () => {
    const word = words.shift();
    if (word.startsWith('role:')) {
      const having = parties.filter((party) => party.roles.includes(word.slice(5)));
      unless(having.length);
      return having.map((party) => party.id).filter((id) => id !== author);
    }
    if (words[0] !== '(' && words[0] !== 'of') {
      unless(word !== author && parties.some((party) => party.id === word));
      return [word];
    }
    if (words[0] === 'of') words.shift();
    const of = new Map();
    do {
      words.shift();
      next().forEach((part) => of.set(JSON.stringify(part), part));
    } while (words[0] === ',');
    words.shift();
    const need = { all: of.size, any: 1 }[word] ?? Number(word);
    unless(need >= 1 && need <= of.size);
    return [{ need, of: [...of.values()] }];
  };
  return next()[0];
}

export const satisfies = (signers, policy) => (typeof policy === 'string' ? signers.includes(policy)
  : policy.of.filter((part) => satisfies(signers, part)).length >= policy.need);

const AUDIENCE_LEVELS = new Map([['medical', ['R', 'V']], ['billing', ['N', 'R', 'V']], ['insurance', ['N', 'R', 'V']]]);

/** @type {(header: any) => boolean} */
const isConfidentialClaim = ({ audience, section }) => audience !== undefined && section !== 'medical' && audience.level !== 'N';

/** The roles that the protocol feature `roles` adds to the writers of a section. */
const LIMITED_WRITERS = new Map([['billing', ['insurance', 'medical']], ['insurance', ['billing', 'medical']]]);

/** The latest end of a restriction: the start of the year 10000. */
const MAX_RESTRICTION_END = Date.UTC(10000, 0);

/** @type {(header: any) => boolean} */
const hasValidAudience = ({ audience: { level, members }, section, author }) => (AUDIENCE_LEVELS.get(section) ?? []).includes(level)
  && isAscending(members) && members.includes(author);

/** @type {(header: {restrictions: any[], section: string, touches: any[][]}) => boolean} */
const hasValidRestrictions = ({ restrictions, section, touches }) => section === 'consent'
  && restrictions.length > 0 && isAscending(restrictions.map(({ touch }) => touch))
  && restrictions.every(({ touch, excluded, from, until }) => touches.some(([key]) => key === touch)
    && isAscending(excluded) && from >= 0 && from < until && until <= MAX_RESTRICTION_END);

export class Agreement {
  /** The latest agreement; it fails if not every founder signed all of the file, or if an amendment does not count. */
  static async of(file, amendments) {
    const { document, signatures, lanes, annexSignatures, ledger } = file;
    const { forms = [] } = document;
    if (!isDocument(document) || !areKnown(forms) || (document.sharing && !forms.includes('admission'))) throw new Error('The consortium file has a form that this page does not know');
    const fingerprint = digest('consortium', document);
    const annex = { v: ledger ? 2 : 1, document: fingerprint, lanes, ...(ledger ? { ledger } : {}) };
    for (const [given, signed] of [[signatures, statement('consortium', document)], [annexSignatures, statement('annex', annex)]]) {
      const by = new Map(given);
      for (const { id, keys } of document.organizations) {
        if (!by.has(id) || !await isSigned(keys.approval, by.get(id), signed)) throw new Error(`${id} did not sign the consortium file`);
      }
    }
    let agreement = new Agreement({ document, ledger, forms }, lanes, []);
    for (const amendment of amendments) {
      if (!await counts(agreement, amendment)) throw new Error(`The members did not agree on version ${agreement.all.length + 1}`);
      if (!areKnown(amendment.forms)) throw new Error('The consortium uses a form that this page does not know');
      agreement = new Agreement(amendment, lanes, agreement.all);
    }
    return agreement;
  }

  constructor(terms, lanes, earlier) {
    const { document, ledger, forms } = terms;
    Object.assign(this, { document, ledger, forms, lanes });
    /** The versions from the founding up to this one. */
    this.all = [...earlier, this];
    /** By which it came; the founders have none. */
    this.amendment = earlier.length ? terms : undefined;
    /** Whether the consortium was founded without protocol features and has not been amended. */
    this.usesOriginalProtocol = !earlier.length && !forms.length;
    this.fingerprint = earlier.length ? fingerprintOf(terms) : digest('consortium', document);
    this.members = new Map(document.organizations.map((each) => [each.id, each]));
    this.relationships = new RelationshipRules(this);
  }

  /** This version or an earlier one, as a batch or a header names it. */
  at(version) { return this.all.find((each) => canonical(each.document.version) === canonical(version)); }

  /** Whether a card of these parties names an organization: one that lists none has the founders, for ever. */
  names(parties, organization) { return parties ? parties.includes(organization) : this.all[0].members.has(organization); }

  reads(organization, section) { return this.#has(organization, this.document.sections[section]?.readers ?? []); }

  #has(organization, roles) { return this.members.get(organization)?.roles.some((role) => roles.includes(role)) ?? false; }

  /** Whether an organization signed this with its usual key. */
  #signs(organization, signature, kind, tree) {
    return isSigned(this.members.get(organization).keys.approval, signature, statement(kind, tree));
  }

  /** Whether a member signed a refusal that came late, and so does not tell of which version its change is. */
  async refuses(change, organization, reasons, signature) {
    const over = ({ document }) => this.#signs(organization, signature, 'refusal', { v: 1, consortium: document.version, change, organization, reasons });
    return this.members.has(organization) && (await Promise.all(this.all.map(over))).includes(true);
  }

  /**
   * Only its owner writes a provider directory. On a patient's card, the author's roles decide.
   *
   * @param {{author: string, card: string, section: string}} header
   */
  #mayWrite({ author, card, section }) {
    if (this.#isCheck(card)) return section === 'identity' && this.reads(author, section);
    if (!this.forms.includes('directory') || !/^0{8}-.{4}-8/.test(card)) {
      return this.#has(author, this.document.sections[section].writers)
        || (this.forms.includes('roles') && this.reads(author, section) && this.#has(author, LIMITED_WRITERS.get(section) ?? []));
    }
    return card === directoryCard(author) && section === 'identity' && this.reads(author, section);
  }

  /** @param {string} card */
  #isCheck(card) { return this.forms.includes('checks') && /^f{8}-.{4}-8/.test(card); }

  /**
   * The payer opens a check. Any other party approves the payer's changes, and the payer approves theirs.
   *
   * @param {string[]} approved
   * @param {{v: number, author: string, card: string, section: string, parties: string[] | null, touches: any[][]}} header
   */
  #isCheckQuorum(approved, { v, author, card, section, parties, touches }) {
    /** @type {(member: string) => boolean} */
    const isPayer = (member) => card.startsWith(sha256Hex(`countersign/payer/${member}`).replace(/(.{4})(.{3}).*/, 'ffffffff-$1-8$2'));
    const key = digest('touch', [card, 'card']).slice(0, 32);
    const opens = touches.some(([touched, base]) => touched === key && base === null);
    if (v !== 1 || !parties || parties.length > 3 || (opens && !(isPayer(author) && this.#has(author, ['insurance'])))) return false;
    const others = parties.filter((id) => id !== author && this.reads(id, section));
    return (others.some(isPayer) ? others.filter(isPayer) : others).some((id) => approved.includes(id));
  }

  #mayHandOver({ card, section, touches }) {
    const key = digest('touch', [card, 'card']).slice(0, 32);
    return this.forms.includes('handover') && section === 'identity' && touches.some(([touched, base]) => touched === key && base !== null);
  }

  /**
   * A rescue adds one writer of the identity section to a patient's card, and removes no current member.
   *
   * @param {{card: string, parties: string[] | null, handover: {parties: string[], substitute: string}}} header
   */
  #isRescue({ card, parties, handover: { parties: next, substitute } }) {
    return this.forms.includes('admission') && !/^(0{8}|f{8})-.{4}-8/.test(card) && this.#has(substitute, this.document.sections.identity.writers)
      && [...this.members.keys()].every((id) => !this.names(parties, id) || next.includes(id))
      && canonical(next.filter((id) => !this.names(parties, id))) === canonical([substitute]);
  }

  #hasAgreedForm(header) {
    const { handover, readers, group, erasure, section } = header;
    return (!handover || (this.#mayHandOver(header) && (handover.substitute === undefined || this.#isRescue(header))))
      && (!readers || this.forms.includes('consent')) && (!group || this.forms.includes('groups'))
      && (!erasure || (this.forms.includes('erasure') && erasure.card === (section === 'identity'))) && this.#hasValidVersion3Fields(header)
      && this.relationships.hasValidForm(header);
  }

  /** @param {any} header */
  #hasValidVersion3Fields(header) {
    const { v, audience, restrictions, erasure, relationship } = header;
    if (v === 5) return audience === undefined && restrictions === undefined && this.forms.includes('restrictions');
    if (audience === undefined && restrictions === undefined) return v < 3;
    return v === (relationship ? 4 : 3) && this.forms.includes('restrictions') && !erasure
      && (!isConfidentialClaim(header) || this.forms.includes('confidential-claims'))
      && (audience === undefined || hasValidAudience(header)) && (restrictions === undefined || hasValidRestrictions(header));
  }

  /** An erasure needs all other holders; any other change its section's policy, which must need a reader. */
  #isQuorum(approved, { section, author, erasure }, parties) {
    const ids = parties.map((each) => each.id);
    if (erasure) {
      const holders = [...erasure.others.filter((id) => this.members.has(id)), ...ids.filter((id) => erasure.card || this.reads(id, section))].filter((id) => id !== author);
      return holders.length > 0 && holders.every((id) => approved.includes(id));
    }
    const policy = resolve(this.document.sections[section].policy, parties, author);
    return satisfies(approved, policy) && !satisfies(ids.filter((id) => !this.reads(id, section)), policy);
  }

  /** Whether the author of a change signed it and may write it, who approved it, and whether they are enough. */
  async judge(id, { header, signature, approvals, refusals }) {
    const terms = this.document.sections[header.section];
    const substitute = header.handover?.substitute;
    const parties = [...this.members.values()].filter((each) => this.names(header.parties, each.id) || each.id === substitute);
    const isParty = (organization) => parties.some((each) => each.id === organization);
    const mayWrite = header.relationship ? this.relationships.mayWrite(header) : isParty(header.author) && header.author !== substitute && this.#mayWrite(header);
    const author = mayWrite && await this.#signs(header.author, signature, 'proposal', header);
    const heard = new Set([header.author]);
    const answers = async (organization, by, kind, said) => {
      const holds = this.members.has(organization) && (header.erasure?.others.includes(organization) ?? false);
      const mayRespond = header.relationship ? this.relationships.mayRespond(header, organization) : isParty(organization) || holds;
      const first = mayRespond && !heard.has(organization);
      heard.add(organization);
      return first && this.#signs(organization, by, kind, { v: 1, consortium: header.consortium, change: id, organization, ...said });
    };
    const approved = [];
    let honest = this.at(header.consortium) !== undefined && header.policy === terms.policy && this.#hasAgreedForm(header);
    for (const [organization, basis, remarks, by] of approvals) {
      const inAudience = header.audience?.members.includes(organization) ?? organization !== substitute;
      const fits = basis === (inAudience && this.#has(organization, terms.readers) ? 'content' : 'header');
      if (fits && await answers(organization, by, 'approval', { basis, remarks })) approved.push(organization);
      else honest = false;
    }
    for (const [organization, reasons, by] of refusals) honest = await answers(organization, by, 'refusal', { reasons }) && honest;
    if (header.relationship) return { author, approved, enough: honest && this.relationships.isQuorum(header, approved) };
    const needsReader = isConfidentialClaim(header) || (header.audience?.level === 'N' && this.forms.includes('checks'));
    const isRead = !needsReader || approved.some((each) => header.audience.members.includes(each) && this.reads(each, header.section));
    const enough = honest && isRead && (this.#isCheck(header.card) ? this.#isCheckQuorum(approved, header) : this.#isQuorum(approved, header, parties));
    return { author, approved, enough };
  }

  #sealPolicy() { return resolve(this.document.seal, [...this.members.values()]); }

  maySeal(organizations) { return satisfies(organizations, this.#sealPolicy()); }

  /** What the output of a transaction must be, apart from its `uri`: docs/proof/reference.md, "Verifying a lane". */
  get lock() {
    const keys = [];
    const threshold = (need, subconditions) => ({ type: 'threshold-sha-256', threshold: need, subconditions });
    const compile = (policy, use) => {
      if (typeof policy !== 'string') return threshold(policy.need, policy.of.map((part) => compile(part, use)));
      keys.push(base58(this.members.get(policy).keys[use]));
      return { type: 'ed25519-sha-256', public_key: keys.at(-1) };
    };
    return { details: threshold(1, ['seal', 'recovery'].map((use) => compile(this.#sealPolicy(), use))), keys };
  }

  /** Who sealed a message: as many as must, all with their usual keys or all with those for emergencies, or nobody. */
  async sealers(signatures, message) {
    for (const use of ['seal', 'recovery']) {
      const owners = new Map([...this.members.values()].map((each) => [each.keys[use], each.id]));
      const valid = [];
      for (const [key, signature] of signatures) {
        if (owners.has(key) && await isSigned(key, signature, message)) valid.push(owners.get(key));
      }
      if (this.maySeal(valid)) return valid;
    }
    return [];
  }
}
