// The texts of the field that suggests coded terms, in English and German.

import { language } from '../words.js';

const en = {
  system: 'Code system',
  code: 'Code',
  suggestions: 'Suggestions',
  found: (/** @type {number} */ count) => (count === 1 ? '1 suggestion' : `${count} suggestions`),
  none: 'No suggestions. You can save your own text.',
  unavailable: 'Suggestions are unavailable. You can still enter a text and a code.',
  chosen: (/** @type {string} */ code) => `Coded as ${code}.`,
  codeRemoved: 'The code was removed because you changed the text.',
};

/** @type {typeof en} */
const de = {
  system: 'Codesystem',
  code: 'Code',
  suggestions: 'Vorschläge',
  found: (count) => (count === 1 ? '1 Vorschlag' : `${count} Vorschläge`),
  none: 'Keine Vorschläge. Sie können Ihren eigenen Text speichern.',
  unavailable: 'Vorschläge sind nicht verfügbar. Sie können Text und Code selbst eingeben.',
  chosen: (code) => `Codiert als ${code}.`,
  codeRemoved: 'Der Code wurde entfernt, weil Sie den Text geändert haben.',
};

export const words = language === 'de' ? de : en;
