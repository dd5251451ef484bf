// A follow-up is a command that the same action sends after a form's own. If it fails, its ordinary task remains.
import { isDoneBefore } from '../pages/centre';
import { sentenceOf } from '../pages/form';
import { say } from '../pages/say';

export interface FollowUp {
  /** The statement that it signs, if that is known beforehand. The confirmation of a final command then shows it too. */
  readonly statement?: string;
  readonly send: () => Promise<unknown>;
}

/** Returns whether the follow-up is done. A failure is shown and not thrown, because the first command has succeeded. */
export async function runFollowUp({ send }: FollowUp, error: HTMLElement): Promise<boolean> {
  try {
    await send();
  } catch (failure) {
    if (!isDoneBefore(failure)) {
      error.textContent = say('前一步已经办理；随后的一步没有完成，稍后在待办中办理。', 'The first step is done. The second is not, and will be in your inbox. ')
        + sentenceOf(failure);
      error.hidden = false;
      return false;
    }
  }

  return true;
}
