// The notice that this organization imported clinical entries for the patient, and that they were not stored.

import { writeFailure } from '../change.js';
import { el } from '../element.js';
import { button, dialog, quiet } from '../parts.js';
import { mayCorrect } from '../permissions.js';
import { group } from '../record.js';
import { words } from '../words.js';

/** @typedef {import('../view.js').View} View */
/** @typedef {{code: string, card: string, gap: string, title?: string}} GapFlag */

export const GAP_FLAG = 'entry-not-stored';

/** A longer list is folded, so that it does not push the chart off the screen. */
const MAX_UNFOLDED = 3;

/** @type {(view: View, flags: GapFlag[]) => void} */
function confirmDismissal(view, flags) {
  const status = el('div', {});
  const dismiss = async () => {
    try {
      for (const [card, ofCard] of group(flags, (/** @type {GapFlag} */ flag) => flag.card)) {
        await view.server.send(`/v1/cards/${card}/import-gaps/dismissal`, { method: 'POST', body: { gaps: ofCard.map((/** @type {GapFlag} */ flag) => flag.gap) } });
      }
      box.close();
      await view.refresh();
    } catch (problem) {
      status.replaceChildren(writeFailure(problem));
    }
  };
  const box = dialog(words.dismissGaps, quiet(words.confirmDismissGaps), status,
    el('p', { class: 'buttons' }, button(words.dismissGaps, dismiss), button(words.close, () => box.close(), { autofocus: true })));
}

/**
 * Returns the notice, or false if every imported entry was stored.
 *
 * @param {View} view
 */
export function importGapNotice(view) {
  /** @type {GapFlag[]} */
  const flags = view.record.flags.filter((/** @type {{code: string}} */ flag) => flag.code === GAP_FLAG);
  if (flags.length === 0) return false;
  const titles = [...new Set(flags.map((flag) => flag.title).filter(Boolean))].map((title) => el('p', { lang: 'en' }, title));
  // The titles are not printed, because one of them may describe a restricted entry.
  return el('div', { class: 'alarm import-gaps', role: 'alert' }, el('p', {}, words.entriesNotStored(flags.length)),
    el('div', { class: 'screen' }, titles.slice(0, MAX_UNFOLDED),
      titles.length > MAX_UNFOLDED && el('details', {}, el('summary', {}, words.moreGaps(titles.length - MAX_UNFOLDED)), titles.slice(MAX_UNFOLDED)),
      mayCorrect(view.claims) && button(words.dismissGaps, () => confirmDismissal(view, flags))));
}
