// The buttons that register a patient and correct a patient's details.

import { authorName } from '../attribution.js';
import { button } from '../parts.js';
import { mayCorrect } from '../permissions.js';
import { openCorrection } from './correct.js';
import { correctablePatients } from './linked.js';
import { openRegistration } from './register.js';
import { words } from './words.js';

/** @typedef {import('../view.js').View} View */

/**
 * The context of the search page, where no record is open.
 *
 * @typedef {Pick<View, 'claims' | 'server' | 'consortium'> & {organization: string}} Desk
 */

/** @type {(desk: Desk) => HTMLElement | false} */
export const registerButton = (desk) => mayCorrect(desk.claims) && desk.consortium.writes(desk.organization, 'identity')
  && button(words.register, () => openRegistration(desk));

/**
 * Returns one button for each Patient of the record that the user can correct.
 *
 * @type {(view: View) => HTMLElement[]}
 */
export const correctionButtons = (view) => correctablePatients(view).map((entry) => button(
  view.record.of('Patient').length > 1 ? words.correctOf(view.record.title(entry), authorName(entry.author, entry.resource, view)) : words.correct,
  () => openCorrection(entry, view)));
