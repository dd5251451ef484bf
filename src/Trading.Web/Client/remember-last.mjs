/** Wraps a slow step of the bundler, so that it runs again only when its arguments, which are strings, change. */
export function rememberLast(step) {
  let last = null;
  return (...inputs) => {
    const key = inputs.join('\0');
    if (last?.key !== key) {
      last = { key, result: step(...inputs) };
    }

    return last.result;
  };
}
