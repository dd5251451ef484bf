// A list of invitees as people type it or paste it from a table: one line each, the credit code somewhere in it, the reason behind the code.

export interface Invitee {
  readonly party: string;
  readonly reason?: string;
}

/** The invitees; or the number of the first line without a code. */
export function inviteesOf(text: string): readonly Invitee[] | number {
  const found: Invitee[] = [];
  for (const [index, line] of text.split(/\r\n|\r|\n/).entries()) {
    // Codes may be typed in full width; the reason stays as it was written.
    const code = /(?<![0-9A-Za-z０-９Ａ-Ｚａ-ｚ])[0-9A-Za-z０-９Ａ-Ｚａ-ｚ]{18}(?![0-9A-Za-z０-９Ａ-Ｚａ-ｚ])/.exec(line);
    if (code === null) {
      if (line.trim() !== '') {
        return index + 1;
      }

      continue;
    }

    const party = code[0].normalize('NFKC').toUpperCase();
    const reason = line.slice(code.index + code[0].length).replace(/^[\s,，;；:：、]+/, '').replace(/\s+/g, ' ').trim();
    found.push(reason === '' ? { party } : { party, reason });
  }

  return found;
}
