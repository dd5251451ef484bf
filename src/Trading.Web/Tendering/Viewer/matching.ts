// Finds words regardless of case, character width, radicals, spaces and the way a file splits its text into runs.
import { withoutRadicals } from '../../Client/pages/radicals';
import { make } from './elements';

export function normalize(text: string): string {
  return withoutRadicals(text)
    .replace(/[^\u4e00-\u9fff\da-z]/gu, (letter) => letter.normalize('NFKC').toLowerCase()).replace(/\s/g, '');
}

/** Returns where the words start. Both arguments are normalized. */
export function occurrences(text: string, words: string): number[] {
  const found = [];
  for (let at = words === '' ? -1 : text.indexOf(words); at >= 0; at = text.indexOf(words, at + words.length)) {
    found.push(at);
  }

  return found;
}

/** Replaces the highlights under an element, and returns the start of the current occurrence. */
export function highlight(root: Element, words: string, current = -1): Element | null {
  for (const mark of root.querySelectorAll('mark')) {
    mark.replaceWith(...mark.childNodes);
  }

  const starts = occurrences(normalize(root.textContent), words);
  const pieces: { node: Text; from: number; to: number; index: number }[] = [];
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  for (let at = 0, index = 0; index < starts.length && walker.nextNode() !== null;) {
    const node = walker.currentNode as Text;
    let offset = 0;
    for (const letter of node.data) {
      const [start, last] = [starts[index] ?? Infinity, pieces.at(-1)];
      at += normalize(letter).length;
      offset += letter.length;
      if (last?.node === node && last.index === index) {
        last.to = offset;
      } else if (at > start) {
        pieces.push({ node, from: offset - letter.length, to: offset, index });
      }

      index += at >= start + words.length ? 1 : 0;
    }
  }

  // Backwards, so that earlier offsets stay valid.
  const range = document.createRange();
  for (const { node, from, to, index } of pieces.reverse()) {
    range.setStart(node, from);
    range.setEnd(node, to);
    range.surroundContents(make('mark', index === current ? { class: 'current' } : {}));
  }

  return root.querySelector('mark.current');
}
