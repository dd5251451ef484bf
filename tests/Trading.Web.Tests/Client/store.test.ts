import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { openSealedStore } from '@web/Tendering/Sealing/store';
import { installDisk } from './private-folder';

describe('the private folder on a disk that fills up in the midst', () => {
  for (const refuse of ['throws', 'writes less'] as const) {
    test(`says that there is no space and leaves nothing (${refuse})`, async () => {
      const { folders } = installDisk({ room: 100_000, whenFull: refuse });
      const store = await openSealedStore();
      assert.equal(store.survivesReload, true);
      await store.makeSure(200_000);
      const writer = await store.create('place', 'all.bidseal');
      writer.write(new Uint8Array(60_000));
      assert.throws(() => {
        writer.write(new Uint8Array(60_000));
      }, { name: 'NoSpace', fault: 'no-space' });
      await writer.discard();
      assert.deepEqual([...folders.values()].map(({ size }) => size), [0]);
      await assert.rejects(store.keepText('place', 'draft-a', 'x'.repeat(200_000)), { name: 'NoSpace' });
    });
  }

  test('where it is refused beforehand nothing is begun', async () => {
    installDisk();
    const store = await openSealedStore();
    await assert.rejects(store.makeSure(2e9), { name: 'NoSpace' });
  });
});
