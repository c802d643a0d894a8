// Checks the reason for emergency access before it is sent. The service applies the same rule.

const MIN_LETTERS = 3;

/** A character of these scripts writes a whole syllable or word, and counts as two letters. */
const SYLLABIC = /[\p{Ideographic}\p{Script=Hangul}]/u;

/** @type {(typed: string) => string} */
export const asOneLine = (typed) => typed.replace(/[\s\p{Cc}]+/gu, ' ').trim();

/**
 * Returns whether a reason is more than a placeholder such as "." or "xxx".
 *
 * @type {(reason: string) => boolean}
 */
export function hasWords(reason) {
  const letters = (reason.match(/\p{L}/gu) ?? []).map((letter) => letter.toLowerCase());
  return letters.length + letters.filter((letter) => SYLLABIC.test(letter)).length >= MIN_LETTERS && new Set(letters).size > 1;
}
