// Takes {host, secret, urls} as its argument and checks the join URLs against a third-party BigBlueButton
// client.
import bbb from 'bigbluebutton-js';

const { host, secret, urls } = JSON.parse(process.argv[2]);
const said = urls.map((text) => {
  const url = new URL(text);
  const parameters = Object.fromEntries([...url.searchParams].filter(([name]) => name !== 'checksum'));
  const { fullName, meetingID, password, ...more } = parameters;
  return {
    // The same parameters in the same order must produce an identical URL and checksum.
    same: bbb.util.constructUrl(bbb.util.normalizeUrl(host), secret, 'join', parameters),
    // Also build the URL with the library's own parameter order, as its users would.
    own: bbb.api(host, secret).administration.join(fullName, meetingID, password, more),
  };
});
process.stdout.write(JSON.stringify(said));
