// Who the members are and what codes mean, so that people read names and sentences.

export class Consortium {
  constructor(tree) { this.take(tree); }

  /** Amendments change it while the page is open. */
  take(tree) {
    this.tree = tree;
    const named = [...tree.pending.flatMap((amendment) => amendment.joining), ...tree.former, ...tree.organizations];
    this.names = new Map(named.map((each) => [each.id, each.name]));
    this.sections = new Map(tree.sections.map((each) => [each.id, each]));
  }

  get caller() { return this.tree.caller; }

  name(organization) { return this.names.get(organization) ?? organization; }

  roles(organization) {
    return [...this.tree.organizations, ...this.tree.former].find((each) => each.id === organization)?.roles ?? [];
  }

  /** Whom the policy of a section names for an author, where the stream has not said it. */
  named(section, author) { return this.sections.get(section)?.named[author] ?? []; }

  reads(section) { return this.sections.get(section)?.readers.includes(this.caller) ?? false; }

  sentence(code) {
    return this.tree.codes[code] ?? `${code.charAt(0).toUpperCase()}${code.slice(1).replaceAll('-', ' ')}`;
  }
}
