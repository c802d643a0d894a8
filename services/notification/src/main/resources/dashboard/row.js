// One change in the list. A row is reused for other changes as the list scrolls.

import { duration, el, number, setText, short, timeOfDay } from './elements.js';

const STAGE = { submitted: 'pending', decided: 'decided', sealed: 'sealed', committed: 'committed', rejected: 'rejected', expired: 'expired' };

export class Row {
  constructor(consortium) {
    this.consortium = consortium;
    this.section = el('span', { class: 'section' });
    this.time = el('time', { class: 'quiet' });
    this.author = el('strong', { class: 'author' });
    this.card = el('span', { class: 'mono quiet' });
    this.chips = el('span', { class: 'chips' });
    this.note = el('span', { class: 'note' });
    this.track = el('span', { class: 'track', 'aria-hidden': 'true' }, ...[1, 2, 3, 4].map(() => el('i')));
    this.stage = el('span', { class: 'stage' });
    this.fact = el('span', { class: 'fact mono quiet' });
    this.element = el('div', { class: 'row', role: 'option', 'aria-selected': 'false' },
      el('span', { class: 'cell what' }, this.section, this.time),
      el('span', { class: 'cell who' }, this.author, this.card),
      el('span', { class: 'cell answers' }, this.chips, this.note),
      el('span', { class: 'cell end' }, el('span', { class: 'line' }, this.stage, this.track), this.fact));
  }

  /** Shows a change; does nothing if it shows just that already. */
  show(change, index, selected) {
    if (this.index !== index) {
      this.index = index;
      this.element.style.setProperty('--index', index);
    }
    if (this.change === change && this.version === change.version && this.selected === selected) return;
    const same = this.change === change;
    Object.assign(this, { change, version: change.version, selected });
    this.element.id = `change-${change.id}`;
    this.element.dataset.section = change.section;
    this.element.dataset.stage = change.stage;
    this.element.setAttribute('aria-selected', String(selected));
    if (!same) this.showSubject(change);
    this.showAnswers(change, same);
    this.showStage(change);
  }

  showSubject(change) {
    setText(this.section, change.section);
    setText(this.time, timeOfDay(change.first));
    setText(this.author, this.consortium.name(change.author));
    setText(this.card, `card ${short(change.card)}`);
  }

  showAnswers(change, same) {
    const organizations = [...new Set([...change.named, ...change.answers.keys()])];
    if (!same || this.chips.childElementCount !== organizations.length) {
      this.chips.replaceChildren(...organizations.map((id) => chip(this.consortium.name(id))));
    }
    organizations.forEach((id, index) => {
      const element = this.chips.children[index];
      const answer = change.answer(id);
      const state = answer === 'awaited' && change.ended ? 'unneeded' : answer;
      if (element.dataset.answer !== state) element.dataset.answer = state;
      element.title = `${this.consortium.name(id)}: ${WORDS[state]}`;
      element.firstChild.setAttribute('aria-label', WORDS[state]);
    });
    this.note.dataset.remark = String(!change.refusals.length && !change.lost);
    setText(this.note, note(change, this.consortium));
  }

  showStage(change) {
    setText(this.stage, STAGE[change.stage]);
    this.track.dataset.progress = change.progress || change.story.length && 1;
    setText(this.fact, fact(change));
  }
}

export const WORDS = {
  awaited: 'response pending',
  unneeded: 'did not respond before the outcome',
  content: 'countersigned the content',
  header: 'countersigned without access to the content',
  refused: 'refused',
};

export function chip(text, answer = 'awaited') {
  return el('span', { class: 'chip', 'data-answer': answer }, el('span', { class: 'sign', role: 'img', 'aria-label': WORDS[answer] }), el('span', { class: 'chip-name' }, text));
}

/** Why somebody refused it or, if nobody did, what somebody found odd. */
function note(change, consortium) {
  const sentence = ({ code, sentence: text }) => text ?? consortium.sentence(code);
  const [refusal] = change.refusals;
  if (refusal) return `${consortium.name(refusal.data.organization)} refused: ${sentence(refusal.data.reasons[0])}`;
  const rejected = change.step('rejected');
  if (rejected) return sentence(rejected.data);
  const [first, ...more] = change.remarks;
  return first ? `${consortium.name(first.organization)} commented: ${sentence(first)}${more.length ? ` (and ${more.length} more)` : ''}` : '';
}

function fact(change) {
  const committed = change.step('committed');
  if (committed) {
    const latency = Number.isFinite(change.latency) ? ` · ${duration(change.latency)}` : '';
    return `${short(committed.data.transaction)} · block ${number(committed.data.height)}${latency}`;
  }
  if (change.lost) return duration(change.latency);
  const sealed = change.step('sealed');
  if (sealed) return `${sealed.data.organizations.length} seals · batch ${number(sealed.data.batch)}`;
  const missing = change.named.filter((id) => !change.answers.has(id)).length;
  return missing && !change.step('decided') ? `${change.named.length - missing} of ${change.named.length} responded` : '';
}
