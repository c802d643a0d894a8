// The other spellings of a German name. Forms and systems without umlauts write Müller as Mueller, and Weiß as Weiss.

/** @type {Record<string, string>} */
const REPLACEMENTS = { ä: 'ae', ö: 'oe', ü: 'ue', ß: 'ss' };

/** The pair at the end of a word is left alone, because Sü would find every name that starts with Su. So is that in Bauer or Queen. */
const SPELLED_OUT = /(?<![aeq])([aou])e(?=\p{L})/giu;

/** @type {(text: string) => string} */
export const spellOutUmlauts = (text) => text.normalize('NFC').replace(/[äöüß]/giu, (letter) => REPLACEMENTS[letter.toLowerCase()]);

/**
 * Returns a name and its other spellings, which can repeat. The service ignores accents, but does not equate ß and ss.
 *
 * @type {(name: string) => string[]}
 */
export const spellingsOf = (name) => [name, spellOutUmlauts(name), name.replace(SPELLED_OUT, '$1\u0308').normalize('NFC')]
  .flatMap((each) => [each, each.replaceAll('ß', 'ss'), each.replace(/ss/gi, 'ß')]);
