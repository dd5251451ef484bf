// Marks as people type them: one decimal in its one form, null for anything else. Figures of an input method count as what
// they look like.
export function decimalOf(entered: string): string | null {
  const text = entered.normalize('NFKC').trim().replace('。', '.');
  const parts = /^-?(\d{1,4})(?:\.(\d{1,4}))?$/.exec(text);
  if (parts === null) {
    return null;
  }

  const [whole, rest] = [String(Number(parts[1])), (parts[2] ?? '').replace(/0+$/, '')];
  const size = rest === '' ? whole : `${whole}.${rest}`;
  return text.startsWith('-') && size !== '0' ? `-${size}` : size;
}
