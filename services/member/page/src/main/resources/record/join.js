// Sends the decision whether two cards are one person, and offers it for people who were found.

import { follow, isUncertain, writeFailure } from './change.js';
import { el } from './element.js';
import { button, failure } from './parts.js';
import { words } from './words.js';

/**
 * Sends a decision about two cards, and shows in `place` what became of it.
 *
 * @param decision 'same' or 'different'
 * @param {boolean} [consent] whether the user attests the patient's consent to an admission
 * @return 'committed', 'waiting' or 'failed'
 */
export async function decide({ server, consortium }, cards, decision, place, consent) {
  place.replaceChildren(el('p', { role: 'status' }, words.saving));
  try {
    const { changes } = await server.ask('/v1/possible-duplicates/decisions', { method: 'POST', body: { cards, decision, consent } });
    const places = changes.map(() => el('div', { class: 'outcome' }));
    place.replaceChildren(...places.length ? places : [el('p', { role: 'status' }, words.saved)]);
    const outcomes = await Promise.all(changes.map((change, index) => new Promise((resolve) => {
      follow(places[index], { server, consortium }, change, { onPending: () => resolve('pending') }).then(resolve);
    })));
    if (outcomes.includes('refused')) {
      place.prepend(el('p', { class: 'alarm' }, words.decisionFailed));
      return 'failed';
    }
    return outcomes.includes('pending') ? 'waiting' : 'committed';
  } catch (problem) {
    const cause = problem.detail ? el('p', { lang: 'en' }, problem.detail) : el('p', {}, problem.message);
    place.replaceChildren(isUncertain(problem) ? writeFailure(problem) : el('div', { class: 'alarm', role: 'alert' }, el('p', {}, words.decisionFailed), cause));
    return 'failed';
  }
}

/**
 * @param people as they were found, each with a name to choose by
 * @param again looks for them anew
 */
export function joining(view, people, again) {
  const boxes = people.map(([patient, name]) => [patient, el('input', { type: 'checkbox' }), name]);
  const place = el('div', {});
  const go = button(words.join, async () => {
    go.disabled = true;
    place.replaceChildren(el('p', { role: 'status' }, words.saving));
    try {
      const cards = await Promise.all(boxes.filter(([, box]) => box.checked).map(([patient]) => view.cardOf(patient.id)));
      const outcome = await decide(view, cards, 'same', place);
      if (outcome === 'committed') again();
      go.disabled = outcome !== 'failed';
    } catch (problem) {
      place.replaceChildren(failure(problem));
      go.disabled = false;
    }
  }, { disabled: true });
  const choose = () => { go.disabled = boxes.filter(([, box]) => box.checked).length !== 2; };
  return el('details', {}, el('summary', {}, words.samePerson), el('p', {}, words.joinWhich),
    el('div', { onchange: choose }, boxes.map(([, box, name]) => el('label', { class: 'choice' }, box, ' ', name))), place, go);
}
