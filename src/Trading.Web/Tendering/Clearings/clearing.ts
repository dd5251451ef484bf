// Shows the progress of a running bid check. Without script, the user reloads the page.
import { accessEnded, LivePage } from '../../Client/live/live-page';
import { find } from '../../Client/pages/form';

new LivePage('clearing', {
  panel: (panel) => {
    const content = panel === null ? [accessEnded()] : find(panel, '[data-progress]').childNodes;
    find(document, '[data-progress]').replaceChildren(...content);
    return true;
  },
});
