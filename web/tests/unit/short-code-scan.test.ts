import { describe, expect, it } from 'vitest';
import { scanOf } from '../kit/readers';
import { createScanner } from '../kit/scanner';

describe('a short code on the main screen', () => {
  it.each([{}, { barcodes: { hasOnlineOnly: false } }])('finds its ticket with %j', async (shop) => {
    const { session, evaluator } = await createScanner();
    const { certificate } = scanOf(crypto.randomUUID());
    session.reader = { ...session.reader, ...shop, tally: false };
    session.tickets.findByShortCode = (code) =>
      Promise.resolve(code === '67J9HWDY' ? certificate : 'not-found');

    expect(await evaluator.evaluateCode('67j9-hwdy')).toMatchObject({ tone: 'valid' });
    expect(await evaluator.evaluateCode('67J9-HWDZ')).toMatchObject({ tone: 'refused' });
  });

  it('says why it cannot be looked up', async () => {
    const { session, evaluator } = await createScanner();
    session.tickets.findByShortCode = () => Promise.resolve('limited');
    expect(await evaluator.evaluateCode('67J9-HWDY')).toMatchObject({ reason: 'limited-code' });

    session.isApiDown = true;
    expect(await evaluator.evaluateCode('67J9-HWDY')).toMatchObject({ reason: 'offline-code' });
  });
});
