// Finds the changes that somebody asks for: by a time, by a number or an id, wherever that is known.

import { Changes } from './changes.js';
import { lasting, local, span } from './moment.js';
import { events } from './report.js';
import { NotAuthenticated } from './server.js';

const HASH = /^[0-9a-f]{64}$/;
const STREAM = 'search';

export class Search {
  /**
   * @param server the one of this page
   * @param records the service of the reader's organization, if its address is known
   * @param changed is called whenever there is something new to show
   */
  constructor({ server, records, stream, consortium, changed }) {
    Object.assign(this, { server, records, stream, consortium, changed });
    this.end();
  }

  end() {
    this.stream.unsubscribe(STREAM);
    this.changes = null;
    this.text = '';
  }

  /** What an address should keep of a text. */
  static lasting(text) {
    const when = span(text);
    return when ? lasting(when) : text.trim();
  }

  async begin(text) {
    this.end();
    const when = span(text);
    this.text = when ? local(when) : text.trim();
    this.state = 'searching';
    this.changes = new Changes((section, author) => this.consortium.named(section, author));
    this.changed();
    if (when) this.at(when);
    else await this.called(this.text, this.changes);
  }

  /** New steps of what was found. */
  take(event) {
    this.changes?.byId.get(event.data.change)?.take(event);
  }

  /** Reads the stream from then on, until all that was submitted in this time has come to an end. */
  at({ from, until }) {
    const { changes } = this;
    const done = () => {
      this.state = 'done';
      this.changed();
    };
    const take = (event) => {
      const time = Date.parse(event.time);
      const isMeant = event.type.includes('.submitted.') && time >= from && time < until;
      if (isMeant || changes.byId.has(event.data.change)) changes.take(event);
      if (time >= until) done();
      if (time >= until && changes.list.every((change) => change.ended)) this.stream.unsubscribe(STREAM);
      this.changed();
    };
    this.stream.subscribe(STREAM, {}, new Date(from).toISOString(), take, done);
  }

  async called(text, changes) {
    let state = 'done';
    try {
      const found = HASH.test(text) ? await this.told(text) : [];
      const all = found.length || !this.records ? found : await this.reported(text);
      all.forEach((event) => changes.take(event));
      if (!all.length && !this.records) state = 'nowhere';
    } catch (failure) {
      state = failure instanceof NotAuthenticated ? 'refused' : 'away';
    }
    if (this.changes !== changes) return;
    this.state = state;
    this.changed();
  }

  async told(id) {
    return (await this.server.ask(`v1/trace/${id}`)).steps.map((step) => step.event);
  }

  async reported(text) {
    const { changes } = await this.records.ask(`v1/trace/${encodeURIComponent(text)}`);
    return changes.reverse().flatMap((report) => events(report, this.consortium.named(report.section, report.author)));
  }

  /** What to say beside the list. */
  get words() {
    const count = this.changes.list.length;
    return {
      searching: `Searching for ${this.text} …`,
      done: count ? `${this.text}: ${count} ${count === 1 ? 'change' : 'changes'}` : `Nothing found for ${this.text}`,
      nowhere: `Nothing found for ${this.text}. To search by claim number, add your organization's service to the setting 'services'.`,
      refused: `You do not have permission to search for ${this.text}.`,
      away: `The search for ${this.text} failed: your organization's service is not responding.`,
    }[this.state];
  }
}
