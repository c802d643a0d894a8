// Reads the reasons why the status or the content of an entry is in doubt.

import { displayText, many } from './json.js';
import { terms } from './words.js';

/** @typedef {import('./json.js').Json} Json */

const UNCERTAINTY = 'https://countersign.health/uncertainty';

/**
 * Returns one label for each doubt that the author of a resource has stated.
 *
 * @type {(resource: Json) => string[]}
 */
export const statedDoubts = (resource) => many(resource.extension).filter((each) => each.url === UNCERTAINTY)
  .map((each) => terms.uncertain(displayText(each.valueString) || terms.noReason));

/** @type {(resource: Json) => boolean} */
export const isDoubted = (resource) => statedDoubts(resource).length > 0;
