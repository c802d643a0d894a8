// Verifies the medications that a record takes from a provider directory, because they determine which drug the page names.

/** @typedef {import('./view.js').Entry & {reference: string}} DirectoryEntry */
/** @typedef {{step: string, ok: boolean, who: string[]}} Step */

/** The statuses with which a service withholds a directory's proofs from a user. */
const WITHHELD = [403, 404];

/**
 * A global id is a prefix of this hash, so the service cannot substitute another signed entry.
 *
 * @type {(entry: DirectoryEntry, sha256Hex: (text: string) => string) => boolean}
 */
const isNamedByReference = ({ card, type, id, reference }, sha256Hex) => `${type}/${sha256Hex(`${card} ${type}/${id} 0`)}`.startsWith(reference);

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
    const [{ verify }, { sha256Hex }] = await Promise.all([import('./verify.js'), import('./hashes.js')]);
    try {
      /** @type {Step[]} */
      const steps = await verify(entry.card, entry, (/** @type {string} */ path) => server.ask(path));
      checked.push({ entry, steps: steps.map((each) => (each.step === 'content' ? { ...each, ok: each.ok && isNamedByReference(entry, sha256Hex) } : each)) });
    } catch (problem) {
      if (!WITHHELD.includes(/** @type {{status: number}} */ (problem).status)) throw problem;
    }
  }
  return { checked, withheld: medications.length - checked.length };
}
