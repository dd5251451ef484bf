// Cards of tasks that are kept fresh beside a room that goes on: what was typed stays, and of an act done the notice of it.

/**
 * Puts the cards of now in the place of those of before. Cards that say the same stay as they are, with what was typed; those in work
 * stay too, and of those done or refused their notice.
 * @returns Whether all cards are those of now; false where one in work may be out of date.
 */
export function mergeCards(
  cards: Element, next: Iterable<HTMLElement>, isSame: (kept: HTMLElement, card: HTMLElement) => boolean,
  start: (card: HTMLElement) => void,
): boolean {
  let isFresh = true;
  const old = new Map([...cards.querySelectorAll<HTMLElement>(':scope > [data-key]')].map((card) => [card.dataset['key'], card]));
  const wanted = [...next].map((card) => {
    const kept = old.get(card.dataset['key']);
    const isKept = kept !== undefined && isSame(kept, card);
    if (kept !== undefined && (isKept || isAtWork(kept))) {
      isFresh &&= isKept;
      old.delete(card.dataset['key']);
      return kept;
    }

    if (kept !== undefined && !isDone(kept)) {
      carry(kept, card);
    }

    start(card);
    return card;
  });
  for (const card of old.values()) {
    if (isDone(card) || (!isAtWork(card) && refusalOf(card) !== null)) {
      settle(card);
    } else if (isAtWork(card)) {
      isFresh = false;
    } else {
      card.remove();
    }
  }

  // A node that keeps its place is not touched: moving it would take the keyboard away.
  let place = cards.firstElementChild;
  for (const card of wanted) {
    while (place !== null && place !== card && !wanted.includes(place as HTMLElement)) {
      place = place.nextElementSibling;
    }

    if (place === card) {
      place = place.nextElementSibling;
    } else {
      cards.insertBefore(card, place);
    }
  }

  return isFresh;
}

/** Takes over what was typed and chosen in a card that now says something else, as far as the new one still has a place for it. */
function carry(old: HTMLElement, next: HTMLElement): void {
  const [refusal, place] = [refusalOf(old), next.querySelector<HTMLElement>('[data-task] > [data-error]')];
  if (refusal !== null && place !== null) {
    place.textContent = refusal.textContent;
    place.hidden = false;
  }

  const folds = old.querySelectorAll('details');
  next.querySelectorAll('details').forEach((fold, i) => {
    // A card that has become due has no summary with which to open it.
    fold.open = fold.querySelector(':scope > summary[hidden]') === null ? folds[i]?.open ?? fold.open : fold.open;
  });

  // A form that nobody has begun takes the server's new suggestions.
  if (!isEdited(old)) {
    return;
  }

  for (const field of next.querySelectorAll<HTMLInputElement | HTMLSelectElement | HTMLTextAreaElement>('input, select, textarea')) {
    const isChoice = field instanceof HTMLInputElement && field.type === 'radio';
    const before = isChoice
      ? old.querySelector<HTMLInputElement>(`input[name="${CSS.escape(field.name)}"][value="${CSS.escape(field.value)}"]`)
      : field.id === '' ? null : old.querySelector<HTMLInputElement>(`#${CSS.escape(field.id)}`);
    if (before === null) {
      continue;
    }

    if (isChoice) {
      field.checked ||= before.checked;
    } else if (field instanceof HTMLInputElement && field.type === 'file') {
      // No script may choose a file: the field itself moves.
      field.replaceWith(before);
    } else if (!(field instanceof HTMLSelectElement) || [...field.options].some(({ value }) => value === before.value)) {
      field.value = before.value;
    }
  }
}

function isEdited(card: HTMLElement): boolean {
  const hasEntry = [...card.querySelectorAll<HTMLInputElement>('input, textarea')].some((field) =>
    (['radio', 'checkbox'].includes(field.type) ? field.checked !== field.defaultChecked : field.value !== field.defaultValue));
  return hasEntry || [...card.querySelectorAll('select')].some(({ options, selectedIndex }) =>
    selectedIndex !== Math.max(0, [...options].findIndex((option) => option.defaultSelected)));
}

/** Of an act that was done or refused its title and notice stay; the card is no longer one, and another of its kind may come. */
function settle(card: HTMLElement): void {
  delete card.dataset['key'];
  delete card.dataset['print'];
  for (const part of card.querySelectorAll('[data-task] > :not(header), [data-task] > header .clock-tag')) {
    if (!part.matches('[data-done]:not([hidden]), [data-error]:not([hidden])')) {
      part.remove();
    }
  }

  for (const named of card.querySelectorAll('[data-task], [data-task] > header [id]')) {
    named.removeAttribute('id');
    named.removeAttribute('aria-labelledby');
  }
}

/** Why the act of a card was refused, as long as it says so. */
function refusalOf(card: HTMLElement): HTMLElement | null {
  return card.querySelector<HTMLElement>('[data-task] > [data-error]:not([hidden])');
}

function isDone(card: HTMLElement): boolean {
  return card.matches('.is-done') || card.querySelector('.is-done') !== null;
}

function isAtWork(card: HTMLElement): boolean {
  return !isDone(card) && (card.querySelector('[aria-busy=true]') !== null || card.contains(document.activeElement));
}
