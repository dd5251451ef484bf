/** Creates an element with plain text. */
export function element<K extends keyof HTMLElementTagNameMap>(name: K, text = '', className = ''): HTMLElementTagNameMap[K] {
  const made = document.createElement(name);
  made.textContent = text;
  if (className !== '') {
    made.className = className;
  }

  return made;
}

export function button(text: string, className: string): HTMLButtonElement {
  const made = element('button', text, className);
  made.type = 'button';
  return made;
}
