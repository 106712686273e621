/** The parameters that another phone needs to open a WebRTC connection to this one. */
export interface LinkCode {
  /** The SHA-256 hash of the DTLS certificate, in base64 without padding. */
  readonly fingerprint: string;
  readonly ufrag: string;
  readonly password: string;
  /** IP addresses, or the mDNS names that browsers substitute when the page has no camera permission. */
  readonly addresses: readonly { readonly host: string; readonly port: number }[];
}

/** More addresses would make the QR code hard to read. */
const maxAddresses = 3;

// The fields are inserted into SDP, so they must not contain spaces or line breaks. RFC 8839 §5.4 gives the
// lengths.
const pattern =
  /^AL1:([A-Za-z\d+/]{43}) ([A-Za-z\d+/]{4,64}) ([A-Za-z\d+/]{22,64})((?: (?:[\da-f.:]{2,45}|[\da-f-]{36}\.local) \d{1,5}){0,3})$/;

export function formatCode({ fingerprint, ufrag, password, addresses }: LinkCode): string {
  const endpoints = addresses.flatMap(({ host, port }) => [host, port]);
  return [`AL1:${fingerprint}`, ufrag, password, ...endpoints].join(' ');
}

export function parseCode(text: unknown): LinkCode | null {
  const [, fingerprint, ufrag, password, endpoints = ''] =
    (typeof text === 'string' && pattern.exec(text)) || [];
  if (!fingerprint || !ufrag || !password) return null;
  const addresses = parseAddresses(endpoints, / (\S+) (\d+)/g);
  return addresses.every(({ port }) => port <= 0xffff) ? { fingerprint, ufrag, password, addresses } : null;
}

/**
 * Formats the code to display, tagged with the code that this phone has scanned, if any. The tag is needed
 * because a connection accepts only one remote code.
 */
export const formatDisplayCode = (own: LinkCode, scanned: LinkCode | null): string =>
  scanned ? `${formatCode(own)}=${getTag(scanned)}` : formatCode(own);

/**
 * Decides how to handle a code scanned from another phone's screen. Returns null to ignore it.
 * @param own This phone's connection, or null if it has none or it has ended.
 */
export function pairingStep(
  text: string,
  own: { readonly code: LinkCode; readonly other: LinkCode | null } | null,
) {
  const [shown, tag] = text.split('=');
  const code = parseCode(shown);
  if (!code || code.fingerprint === own?.code.fingerprint) return null;
  const isUsable = tag === undefined || (own !== null && tag === getTag(own.code));
  if (isUsable && code.fingerprint === own?.other?.fingerprint) return null;
  const renew = !own || own.other !== null;
  // A code tagged with an outdated code of this phone cannot connect. The other phone must scan the new one
  // first.
  return { code, renew, connect: tag === undefined || (isUsable && !renew) };
}

const getTag = ({ fingerprint }: LinkCode): string => fingerprint.slice(0, 4);

/** Extracts the link code from the local session description. */
export function parseDescription(sdp: string): LinkCode {
  const field = (name: string) => new RegExp(`^a=${name}(\\S+)`, 'im').exec(sdp)![1]!;
  const bytes = field('fingerprint:sha-256 ').split(':');
  const endpoints = parseAddresses(sdp.toLowerCase(), /^a=candidate:\S+ 1 udp \d+ (\S+) (\d+) typ host/gm);
  // Prefer addresses typical of Wi-Fi over those of the mobile network.
  const rank = ({ host }: (typeof endpoints)[number]) =>
    [/^(192\.168|172\.(1[6-9]|2\d|3[01]))\./, /^10\./, /\./, /:/].findIndex((kind) => kind.test(host));
  return {
    fingerprint: btoa(String.fromCharCode(...bytes.map((byte) => parseInt(byte, 16)))).replace('=', ''),
    ufrag: field('ice-ufrag:'),
    password: field('ice-pwd:'),
    addresses: endpoints.sort((a, b) => rank(a) - rank(b)).slice(0, maxAddresses),
  };
}

/**
 * Builds an SDP answer from the other phone's code. Both phones create an offer and treat the other's code as
 * the answer, so the order of the two scans does not matter.
 */
export function buildSdpAnswer(own: LinkCode, other: LinkCode): string {
  const bytes = [...atob(other.fingerprint)].map((byte) => byte.charCodeAt(0).toString(16).padStart(2, '0'));
  return [
    'v=0',
    'o=- 1 1 IN IP4 0.0.0.0',
    's=-',
    't=0 0',
    'a=group:BUNDLE 0',
    'm=application 9 UDP/DTLS/SCTP webrtc-datachannel',
    'c=IN IP4 0.0.0.0',
    'a=mid:0',
    'a=sctp-port:5000',
    'a=max-message-size:262144',
    `a=setup:${own.fingerprint < other.fingerprint ? 'passive' : 'active'}`,
    'a=ice-options:trickle',
    `a=ice-ufrag:${other.ufrag}`,
    `a=ice-pwd:${other.password}`,
    `a=fingerprint:sha-256 ${bytes.join(':').toUpperCase()}`,
    '',
  ].join('\r\n');
}

/** @param round Changes the candidate IDs, so that the browser retries addresses that it has given up on. */
export const buildCandidates = ({ addresses }: LinkCode, round: number): RTCIceCandidateInit[] =>
  addresses.map(({ host, port }, index) => ({
    candidate: `candidate:${round * maxAddresses + index} 1 udp ${2122260223 - index} ${host} ${port} typ host`,
    sdpMid: '0',
  }));

/** Guesses from address prefixes whether two phones share a network. Assumes so for mDNS names. */
export function mayShareNetwork(one: LinkCode, other: LinkCode): boolean {
  const network = (host: string) => host.split(/[.:]/, 2).join();
  return one.addresses.some((a) =>
    other.addresses.some(
      (b) => a.host.endsWith('.local') || b.host.endsWith('.local') || network(a.host) === network(b.host),
    ),
  );
}

const parseAddresses = (text: string, place: RegExp) =>
  [...text.matchAll(place)].map(([, host = '', port]) => ({ host, port: Number(port) }));
