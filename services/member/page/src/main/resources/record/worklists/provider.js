// Names the provider of a claim or a request in a work list.

import { words } from './words.js';

/**
 * The author is often a billing office, so it is never shown as if it were the provider.
 *
 * @type {(row: {provider?: string, author: string}, context: import('./page.js').Context) => string}
 */
export const providerName = ({ provider, author }, { consortium }) => provider || words.unnamedProvider(consortium.name(author));
