/** All that one phone needs to know of another to open a WebRTC connection with it. */
export interface LinkCode {
  /** SHA-256 of its DTLS certificate, in base64 without padding. */
  readonly fingerprint: string;
  readonly ufrag: string;
  readonly password: string;
  /** An IP address, or the mDNS name behind which a browser without the camera's permission hides it. */
  readonly addresses: readonly { readonly host: string; readonly port: number }[];
}

/** More would make the QR code hard to read. */
const maxAddresses = 3;

// what passes goes into a session description: no blanks and no line breaks (RFC 8839 §5.4 has the lengths)
const pattern =
  /^AL1:([A-Za-z\d+/]{43}) ([A-Za-z\d+/]{4,64}) ([A-Za-z\d+/]{22,64})((?: (?:[\da-f.:]{2,45}|[\da-f-]{36}\.local) \d{1,5}){0,3})$/;

export function formatCode({ fingerprint, ufrag, password, addresses }: LinkCode): string {
  const places = addresses.flatMap(({ host, port }) => [host, port]);
  return [`AL1:${fingerprint}`, ufrag, password, ...places].join(' ');
}

export function parseCode(text: unknown): LinkCode | null {
  const [, fingerprint, ufrag, password, places = ''] =
    (typeof text === 'string' && pattern.exec(text)) || [];
  if (!fingerprint || !ufrag || !password) return null;
  const addresses = placesIn(places, / (\S+) (\d+)/g);
  return addresses.every(({ port }) => port <= 0xffff) ? { fingerprint, ufrag, password, addresses } : null;
}

/** On a screen, a code also says which code its phone has read: a connection meets one, and cannot be told another. */
export const formatShown = (own: LinkCode, met: LinkCode | null): string =>
  met ? `${formatCode(own)}=${tagOf(met)}` : formatCode(own);

/**
 * What a phone does about a code on another's screen.
 * @param own its connection, unless it has none or that has ended
 */
export function pairingStep(
  text: string,
  own: { readonly code: LinkCode; readonly other: LinkCode | null } | null,
) {
  const [shown, tag] = text.split('=');
  const code = parseCode(shown);
  if (!code || code.fingerprint === own?.code.fingerprint) return null;
  const isUsable = tag === undefined || (own !== null && tag === tagOf(own.code));
  if (isUsable && code.fingerprint === own?.other?.fingerprint) return null;
  const renew = !own || own.other !== null;
  // a code that is tied to an earlier one of this phone leads nowhere: the other has to read the new one first
  return { code, renew, meet: tag === undefined || (isUsable && !renew) };
}

const tagOf = ({ fingerprint }: LinkCode): string => fingerprint.slice(0, 4);

/** Of this browser's own session description. */
export function codeOfDescription(sdp: string): LinkCode {
  const field = (name: string) => new RegExp(`^a=${name}(\\S+)`, 'im').exec(sdp)![1]!;
  const bytes = field('fingerprint:sha-256 ').split(':');
  const places = placesIn(sdp.toLowerCase(), /^a=candidate:\S+ 1 udp \d+ (\S+) (\d+) typ host/gm);
  // a phone has addresses of its mobile network, too: those of a Wi-Fi come first
  const rank = ({ host }: (typeof places)[number]) =>
    [/^(192\.168|172\.(1[6-9]|2\d|3[01]))\./, /^10\./, /\./, /:/].findIndex((kind) => kind.test(host));
  return {
    fingerprint: btoa(String.fromCharCode(...bytes.map((byte) => parseInt(byte, 16)))).replace('=', ''),
    ufrag: field('ice-ufrag:'),
    password: field('ice-pwd:'),
    addresses: places.sort((a, b) => rank(a) - rank(b)).slice(0, maxAddresses),
  };
}

/** Both phones make an offer and take the other's code as its answer, so that the order of two scans does not matter. */
export function answerOf(own: LinkCode, other: LinkCode): string {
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

/** @param round makes them new ones for a browser that has given the same addresses up */
export const candidatesOf = ({ addresses }: LinkCode, round: number): RTCIceCandidateInit[] =>
  addresses.map(({ host, port }, index) => ({
    candidate: `candidate:${round * maxAddresses + index} 1 udp ${2122260223 - index} ${host} ${port} typ host`,
    sdpMid: '0',
  }));

/** A guess by the first half of the addresses; yes where a browser hides them. */
export function mayShareNetwork(one: LinkCode, other: LinkCode): boolean {
  const network = (host: string) => host.split(/[.:]/, 2).join();
  return one.addresses.some((a) =>
    other.addresses.some(
      (b) => a.host.endsWith('.local') || b.host.endsWith('.local') || network(a.host) === network(b.host),
    ),
  );
}

const placesIn = (text: string, place: RegExp) =>
  [...text.matchAll(place)].map(([, host = '', port]) => ({ host, port: Number(port) }));
