// The context that every part of a displayed record receives.

import { isGuardian, isPatientOrGuardian, isScopeLimited } from './permissions.js';

/**
 * An entry of a card, as `/v1/cards/{card}/chart` returns it. Only a Consent has `effect` and `excluded`. An entry has `firstAuthor`
 * if another member than `author` first recorded it. An entry that stands for a reconciled line has that `line` and its `reading`.
 *
 * @typedef {{card: string, type: string, id: string, version: string, author: string, at?: number, resource: any, effect?: string, excluded?: string[],
 *   refusal?: import('./consent-terms.js').Refusal, derivedFrom?: string,
 *   firstAuthor?: string, site?: string, section?: string, restricted?: string, line?: import('./lines.js').Line, reading: import('./entries.js').Reading, source?: string,
 *   date?: string, traits?: string[], dosage?: string, result?: import('./entries.js').Result, rivals?: import('./entries.js').Rival[],
 *   billing?: {charge?: string, paid?: string, state?: string, posting?: string}}} Entry
 */

/**
 * @typedef {object} View
 * @property {import('./permissions.js').Claims} claims
 * @property {boolean} isPatient whether the user is the patient or a guardian of the patient
 * @property {boolean} isGuardian
 * @property {boolean} isLimited whether the token's scopes cover only some of the entries
 * @property {import('./server.js').Server} server
 * @property {import('./consortium.js').Consortium} consortium
 * @property {import('./record.js').Record} record
 * @property {() => Promise<void>} refresh reads the record again and redraws it with a new view. The tab, the scroll
 *   position, the focus and open dialogs stay. It reports a failure on the page, and never rejects.
 * @property {Map<string, any>} memory state that outlasts a redraw of the record, such as a filter
 * @property {AbortSignal} signal is aborted when a newer view replaces this one, or when the user leaves the record
 */

/**
 * @param {Omit<View, 'isPatient' | 'isGuardian' | 'isLimited' | 'memory'> & Partial<Pick<View, 'memory'>>} context
 * @returns {View}
 */
export const createView = (context) => ({
  memory: new Map(),
  ...context,
  isPatient: isPatientOrGuardian(context.claims),
  isGuardian: isGuardian(context.claims),
  isLimited: isScopeLimited(context.claims) || context.record.cardsWithFlag('scope-limited').length > 0,
});

/**
 * Wraps a request so that several parts of one view share its response. A failed request is sent again on the next call.
 *
 * @template T
 * @param {(view: View) => Promise<T>} load
 * @returns {(view: View) => Promise<T>}
 */
export function oncePerView(load) {
  /** @type {WeakMap<View, Promise<T>>} */
  const responses = new WeakMap();
  return (view) => {
    const response = responses.get(view) ?? load(view).catch((problem) => {
      responses.delete(view);
      throw problem;
    });
    responses.set(view, response);
    return response;
  };
}
