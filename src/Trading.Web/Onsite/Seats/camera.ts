// A seat's camera and microphone: opening them, what to say where that fails, and whether the picture is black.
import { say } from '../../Client/pages/say';

/** Of 255, in any colour: a covered lens gives noise below it. */
const darkest = 24;

/** Picture and sound together, or the sentence that says which is missing and what to do. */
export async function openCamera(
  devices: Pick<MediaDevices, 'getUserMedia'> | undefined, size = { width: 640, height: 360 }
): Promise<MediaStream | string> {
  if (devices === undefined) {
    return say('浏览器只允许 https 地址使用摄像头：请告知见证人员。',
      'The browser allows camera access only over https. Notify the attestation staff.');
  }

  try {
    return await devices.getUserMedia({ video: { ...size, frameRate: { ideal: 10, max: 10 } }, audio: true });
  } catch (failure) {
    // The browser does not say which of the two it was.
    const picture = await devices.getUserMedia({ video: true }).catch(() => null);
    closeCamera(picture);
    return sentenceOf(failure instanceof Error ? failure.name : '', picture === null ? say('摄像头', 'camera') : say('麦克风', 'microphone'));
  }
}

export function closeCamera(stream: MediaStream | null): void {
  for (const track of stream?.getTracks() ?? []) {
    track.stop();
  }
}

/** By a call and not by `autoplay`, which stands still while it is out of sight. */
export function play(video: HTMLMediaElement, stream: MediaStream | null): void {
  video.srcObject = stream;
  if (stream !== null) {
    // It is refused only where another stream has taken its place.
    video.play().catch(() => undefined);
  }
}

export function unplugged(kind: string): string {
  return sentenceOf('NotFoundError', kind === 'video' ? say('摄像头', 'camera') : say('麦克风', 'microphone'));
}

/** Black is a picture of which less than a fiftieth has any light; a lamp's dot through a cover does not count. */
export function isBlack(rgba: Uint8ClampedArray): boolean {
  let lit = 0;
  for (let at = 0; at < rgba.length; at += 4) {
    lit += Math.max(...rgba.subarray(at, at + 3)) > darkest ? 1 : 0;
  }

  return lit * 50 < rgba.length / 4;
}

function sentenceOf(cause: string, device: string): string {
  switch (cause) {
    case 'NotAllowedError':
      return say(`浏览器不允许使用${device}，录音录像无法进行：请在地址栏允许后重新打开。`, `The browser blocks the ${device}, so nothing is recorded: allow it in the address bar and open it again.`);
    case 'NotFoundError':
      return say(`找不到${device}：请插好后重新打开，已经录下的不会丢失。`, `No ${device} was found: plug it in and open it again; what was recorded is kept.`);
    default:
      return say(`${device}打不开，可能正被其他程序占用：请关闭那个程序后重新打开。`, `The ${device} does not start, perhaps since another program has it: close that and open it again.`);
  }
}
