// The members' pictures and voices, in the order of their seats.
import { find } from '../../Client/pages/form';
import { say } from '../../Client/pages/say';
import { make } from '../../Tendering/Viewer/elements';
import { play } from '../Seats/camera';

export interface Tile {
  readonly member: number;
  readonly stream: MediaStream | null;
  readonly isOwn: boolean;
  readonly isMuted: boolean;
  readonly isConnected: boolean;
}

export function drawTiles(place: HTMLElement, tiles: readonly Tile[]): void {
  const figures = tiles.map((tile) => draw(place, tile));
  for (const gone of [...place.querySelectorAll('figure')].filter((one) => !figures.includes(one))) {
    gone.remove();
  }
}

/** After a reload, a browser may play sound only once the user has clicked. */
export function silentVoices(place: HTMLElement): HTMLAudioElement[] {
  return [...place.querySelectorAll('audio')].filter((one) => one.srcObject !== null && one.paused);
}

function draw(place: HTMLElement, { member, stream, isOwn, isMuted, isConnected }: Tile): HTMLElement {
  const figure = place.querySelector<HTMLElement>(`[data-speaker="${member}"]`) ?? place.appendChild(make(
    'figure', { 'data-speaker': String(member) }, make('video', { playsinline: '' }), make('audio'), make('figcaption')));
  const video = find<HTMLVideoElement>(figure, 'video');
  if (video.srcObject !== stream) {
    // A video element waits for its first picture, so a member without a camera would not be heard through it.
    video.muted = true;
    play(video, stream);
    play(find(figure, 'audio'), isOwn || stream === null ? null : new MediaStream(stream.getAudioTracks()));
  }

  const state = !isConnected ? say('未接通', 'no link') : isMuted ? say('静音', 'muted') : isOwn ? say('您', 'you') : '';
  find(figure, 'figcaption').textContent = `${say(`${member}号`, `#${member}`)} ${state}`;
  figure.style.order = String(member);
  figure.dataset['connected'] = String(isConnected);
  return figure;
}
