// Which changes of a card stand, by the numbers that their batches give them: a gap shows without the whole lane.

export const inOrder = ([, one], [, other]) => one.place[0] - other.place[0] || one.place[1] - other.place[1];

export const isAgreed = ({ author, enough, sealed }) => author && enough && sealed.length > 0;

/**
 * @param changes of a card by their ids, each with what is proven of it
 * @return `standing`: the changes in their order; `gaps`: how many are withheld; `head`: the last one. Nothing if numbers
 *     cannot tell: there are none, or a change is among them that never stood
 */
export function byNumbers(changes) {
  const all = [...changes].filter(([, each]) => isAgreed(each)).sort(inOrder);
  const [head, last] = all.at(-1) ?? [];
  if (!last?.number) return undefined;
  const restOfGroup = last.together.length - 1 - last.together.indexOf(head);
  const gaps = last.number[0] + restOfGroup - all.length;
  const fits = ([, { number, agreement }], at) => (!number || (number[0] === at + 1 && number[1] === (all[at - 1]?.[0] ?? null)))
    && (at === 0 || all[at - 1][1].agreement.all.length <= agreement.all.length);
  return gaps > 0 || all.every(fits) ? { standing: new Map(all), gaps, head } : undefined;
}
