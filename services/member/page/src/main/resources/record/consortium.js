// Who the organizations are, and what each may read and write, as they agreed on it.

/** Fetches the founders' file and all amendments. */
export const charter = (ask) => Promise.all([ask('/v1/consortium'), ask('/v1/consortium/amendments').then(({ amendments }) => amendments)]);

export class Consortium {
  /** @type {import('./attribution.js').Site | undefined} the site for which the user works */
  site;

  constructor(file, amendments) {
    const documents = [file, ...amendments].map((each) => each.document);
    this.document = documents.at(-1);
    /** Whether a Consent can have an effect: docs/privacy/reference.md. */
    this.enforcesConsent = this.document.organizations.every(({ id }) => this.reads(id, 'consent'));
    /** Also those that have left: what they wrote stays. */
    this.organizations = new Map(documents.flatMap((document) => document.organizations).map((each) => [each.id, each]));
  }

  name(id) { return this.organizations.get(id)?.name ?? id; }

  names(ids) { return ids.map((id) => this.name(id)).join(', '); }

  hasRole(id, role) { return Boolean(this.organizations.get(id)?.roles.includes(role)); }

  reads(id, section) { return this.#may('readers', id, section); }

  writes(id, section) { return this.#may('writers', id, section); }

  #may(what, id, section) {
    const roles = this.document.organizations.find((each) => each.id === id)?.roles ?? [];
    return (this.document.sections[section]?.[what] ?? []).some((role) => roles.includes(role));
  }
}
