// The texts of the control for confidentiality labels, in English and German.

import { language } from '../words.js';

const en = {
  level: 'Confidentiality',
  levels: { N: 'Normal', R: 'Restricted', V: 'Very restricted' },
  mixed: 'Leave as it is (the entries differ)',
  change: 'Change confidentiality',
  unchanged: 'Choose another level, or close this form.',
  onlyLevel: 'To change only the confidentiality, click “Change confidentiality” in the entry’s details.',
  shared: (/** @type {string} */ who) => `Readable at ${who}, and by anyone who gets access to this record later, also in an emergency.`,
  restricted: (/** @type {string} */ who) => `Readable only at ${who}, by the staff and the patient. Others cannot read it, even in an emergency, unless the patient allows it.`,
  guardians: (/** @type {string} */ who) => `The patient also lets these guardians read it: ${who}.`,
  claims: 'A claim for this care still reaches the billing office and the insurer.',
  received: (/** @type {string} */ who) => `Already shared with ${who}. There it will no longer be shown, except for versions that were written there. `
    + 'What has been read, printed or copied cannot be recalled.',
  receivedUnknown: 'Organizations that had this record earlier may have it too. They could not be listed.',
  lowered: 'What the new readers have seen cannot be recalled. Related entries keep their own labels.',
  foreign: (/** @type {string} */ who) => `Only ${who} can change the confidentiality, because it wrote the current version.`,
  copies: (/** @type {string} */ who) => `${who} recorded this too. That entry keeps its readers until its author changes them.`,
};

/** @type {typeof en} */
const de = {
  level: 'Vertraulichkeit',
  levels: { N: 'Normal', R: 'Vertraulich', V: 'Streng vertraulich' },
  mixed: 'Unverändert lassen (die Einträge unterscheiden sich)',
  change: 'Vertraulichkeit ändern',
  unchanged: 'Wählen Sie eine andere Stufe, oder schließen Sie das Formular.',
  onlyLevel: 'Um nur die Vertraulichkeit zu ändern, klicken Sie in den Details des Eintrags auf „Vertraulichkeit ändern“.',
  shared: (who) => `Lesbar bei ${who} und für alle, die später Zugriff auf diese Akte erhalten, auch im Notfall.`,
  restricted: (who) => `Nur bei ${who} lesbar, für das Personal und den Patienten. Andere können den Eintrag auch im Notfall nur lesen, wenn der Patient es erlaubt.`,
  guardians: (who) => `Der Patient erlaubt das Lesen auch diesen Vertretungen: ${who}.`,
  claims: 'Eine Abrechnung dieser Behandlung erreicht weiterhin die Abrechnungsstelle und den Kostenträger.',
  received: (who) => `Bereits geteilt mit ${who}. Dort wird der Eintrag nicht mehr angezeigt, außer in Versionen, die dort geschrieben wurden. `
    + 'Was gelesen, gedruckt oder kopiert wurde, lässt sich nicht zurückholen.',
  receivedUnknown: 'Auch Organisationen, die diese Akte früher hatten, können den Eintrag haben. Sie konnten nicht ermittelt werden.',
  lowered: 'Was die neuen Leser gesehen haben, lässt sich nicht zurückholen. Zugehörige Einträge behalten ihre eigene Stufe.',
  foreign: (who) => `Nur ${who} kann die Vertraulichkeit ändern, weil die aktuelle Version dort geschrieben wurde.`,
  copies: (who) => `${who} hat dies ebenfalls erfasst. Die Leser dieses Eintrags können nur dort geändert werden.`,
};

export const words = language === 'de' ? de : en;
