// The line that replaces the fields of a key box while its keys are unlocked.
import { button, element } from './element';
import { say } from './say';

export class KeyState {
  private readonly words = element('span');

  public constructor(private readonly root: HTMLElement, lock: () => void) {
    const [line, locking] = [element('p', '', 'key-state'), button(say('锁定或更换密钥', 'Lock or change key'), 'act small quiet')];
    locking.addEventListener('click', lock);
    line.append(this.words, locking);
    root.append(line);
    this.show('locked');
  }

  public show(state: 'locked' | 'restoring' | 'unlocked'): void {
    this.root.dataset['state'] = state;
    this.words.textContent = state === 'restoring' ? say('正在解锁…', 'Unlocking …') : say('密钥已解锁', 'Key unlocked');
  }
}
