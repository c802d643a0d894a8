// Verifies the medications that a record takes from a provider directory, because they determine which drug the page names.

/** @typedef {import('./view.js').Entry & {reference: string}} DirectoryEntry */
/** @typedef {{step: string, ok: boolean, who: string[]}} Step */

/** The statuses with which a service withholds a directory's proofs from a user. */
const WITHHELD = [403, 404];

/**
 * @param {import('./view.js').View} view
 * @returns {Promise<{checked: {entry: DirectoryEntry, steps: Step[]}[], withheld: number}>}
 */
export async function verifyDirectoryMedications({ record, server, isPatient }) {
  /** @type {DirectoryEntry[]} */
  const medications = [...record.directory.values()].filter((entry) => entry.type === 'Medication');
  const checked = [];
  // A patient gets a directory's change without its ledger transaction, which concerns other patients.
  for (const entry of isPatient ? [] : medications) {
    const [{ verify }, { globalId }] = await Promise.all([import('./verify.js'), import('./hashes.js')]);
    try {
      /** @type {Step[]} */
      const steps = await verify(entry.card, entry, (/** @type {string} */ path) => server.ask(path));
      // The reference is derived from the entry, so the service cannot substitute another signed one.
      const isTarget = entry.reference === `${entry.type}/${globalId(entry)}`;
      checked.push({ entry, steps: steps.map((each) => (each.step === 'content' ? { ...each, ok: each.ok && isTarget } : each)) });
    } catch (problem) {
      if (!WITHHELD.includes(/** @type {{status: number}} */ (problem).status)) throw problem;
    }
  }
  return { checked, withheld: medications.length - checked.length };
}
