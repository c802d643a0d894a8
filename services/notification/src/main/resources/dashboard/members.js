// The members, how old their keys are, and who has been silent since when.

import { amendments } from './amendments.js';
import { byId, el, fullTime, setText, timeOfDay } from './elements.js';
import { waiting } from './waiting.js';

/** Whoever has said nothing for so long, while others have, is silent. */
const SILENT_MILLIS = 60_000;

const heard = (member) => Date.parse(member.lastHeard ?? '');

export class Members {
  /**
   * @param records the service of the reader's organization, if its address is known
   * @param open shows the list
   */
  constructor(consortium, records, open) {
    Object.assign(this, { consortium, records });
    this.waiting = el('div', { id: 'waiting' });
    this.amendments = el('div');
    this.list = el('ul', { class: 'members' });
    this.element = el('section', { 'aria-labelledby': 'members-title' }, el('h2', { id: 'members-title' }, 'Members'), this.list, this.waiting, this.amendments);
    byId('members').addEventListener('click', open);
    this.show();
    this.askWhatWaits();
  }

  async askWhatWaits() {
    if (!this.records) return;
    const status = await this.records.ask('v1/consortium/status').catch(() => null);
    this.waiting.replaceChildren(...waiting(status, this.consortium));
  }

  show() {
    const { organizations, heardSince, pending } = this.consortium.tree;
    const latest = Math.max(0, ...organizations.map(heard).filter(Number.isFinite));
    const isSilent = (member) => latest > 0 && !(latest - heard(member) < SILENT_MILLIS);
    const silent = organizations.filter(isSilent);
    const words = (member) => {
      if (!latest) return 'no activity yet';
      if (!member.lastHeard) return `inactive since ${fullTime(Date.parse(heardSince))} or earlier`;
      return isSilent(member) ? `inactive since ${fullTime(heard(member))}` : `last active at ${timeOfDay(heard(member))}`;
    };
    this.list.replaceChildren(...organizations.map((member) => el('li', { 'data-silent': String(isSilent(member)) },
      el('strong', {}, member.name), el('span', { class: 'quiet' }, member.roles.join(', ')), el('span', { class: 'heard' }, words(member)),
      el('span', { class: 'keys' }, `keys in use since ${member.keysSince ? fullTime(Date.parse(member.keysSince)) : 'founding'}`))));
    this.amendments.replaceChildren(...amendments(this.consortium));
    const button = byId('members');
    button.hidden = false;
    button.dataset.silent = String(silent.length > 0);
    const proposed = pending.length ? `, ${pending.length} amendment${pending.length > 1 ? 's' : ''} pending` : '';
    setText(button, `${organizations.length} members${silent.length ? `, ${silent.length} inactive` : ''}${proposed}`);
  }
}
