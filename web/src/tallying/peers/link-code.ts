/** The parameters that another phone needs to open a WebRTC connection to this one. */
export interface LinkCode {
  /** The SHA-256 hash of the DTLS certificate, in base64 without padding. */
  readonly fingerprint: string;
  /** The user name that WebRTC (ICE) uses with `password` to authenticate connection attempts. */
  readonly ufrag: string;
  readonly password: string;
  /**
   * The phone's IP addresses and ports. Without camera permission, browsers give mDNS names instead of IP
   * addresses.
   */
  readonly addresses: readonly { readonly host: string; readonly port: number }[];
}

/** The maximum number of IP addresses in a link code. More would make its QR code hard to scan. */
const maxAddresses = 3;

// Matches "AL1:<fingerprint> <ufrag> <password>", followed by up to three "<host> <port>" pairs. The fields
// are copied into a WebRTC session description (SDP), so they must not contain spaces or line breaks. The
// minimum lengths come from RFC 8839 §5.4.
const linkCodePattern =
  /^AL1:([A-Za-z\d+/]{43}) ([A-Za-z\d+/]{4,64}) ([A-Za-z\d+/]{22,64})((?: (?:[\da-f.:]{2,45}|[\da-f-]{36}\.local) \d{1,5}){0,3})$/;

export function formatLinkCode({ fingerprint, ufrag, password, addresses }: LinkCode): string {
  const endpoints = addresses.flatMap(({ host, port }) => [host, port]);
  return [`AL1:${fingerprint}`, ufrag, password, ...endpoints].join(' ');
}

export function parseLinkCode(text: unknown): LinkCode | null {
  const [, fingerprint, ufrag, password, endpoints = ''] =
    (typeof text === 'string' && linkCodePattern.exec(text)) || [];
  if (!fingerprint || !ufrag || !password) return null;
  const addresses = parseAddresses(endpoints, / (\S+) (\d+)/g);
  return addresses.every(({ port }) => port <= 0xffff) ? { fingerprint, ufrag, password, addresses } : null;
}

/**
 * Returns the text of this phone's pairing QR code: its link code.
 * Once this phone has scanned the other phone, it adds a tag such as `=Ab3x`, the first four characters of
 * the scanned fingerprint. The tag tells the other phone which of its codes was scanned.
 */
export const formatPairingCode = (own: LinkCode, scanned: LinkCode | null): string =>
  scanned ? `${formatLinkCode(own)}=${getFingerprintTag(scanned)}` : formatLinkCode(own);

/**
 * Decides what to do with a link code scanned from another phone's screen.
 * @param own This phone's pairing connection, or null if there is none or it has ended.
 * @returns Null to ignore the code. Otherwise, `renew` says whether this phone must create a new connection,
 * and `connect` says whether to connect to `code` now.
 */
export function decidePairingAction(
  text: string,
  own: { readonly ownCode: LinkCode; readonly peerCode: LinkCode | null } | null,
) {
  const [codeText, tag] = text.split('=');
  const code = parseLinkCode(codeText);
  if (!code || code.fingerprint === own?.ownCode.fingerprint) return null;
  const isUsable = tag === undefined || (own !== null && tag === getFingerprintTag(own.ownCode));
  if (isUsable && code.fingerprint === own?.peerCode?.fingerprint) return null;
  const renew = !own || own.peerCode !== null;
  // A tag means that the other phone has scanned one of this phone's codes. If that code is out of date, do
  // not connect yet. The other phone must scan the current code first.
  return { code, renew, connect: tag === undefined || (isUsable && !renew) };
}

const getFingerprintTag = ({ fingerprint }: LinkCode): string => fingerprint.slice(0, 4);

/** Extracts this phone's link code from its WebRTC session description (SDP). */
export function extractLinkCode(sdp: string): LinkCode {
  const readAttribute = (name: string) => new RegExp(`^a=${name}(\\S+)`, 'im').exec(sdp)![1]!;
  const bytes = readAttribute('fingerprint:sha-256 ').split(':');
  const endpoints = parseAddresses(sdp.toLowerCase(), /^a=candidate:\S+ 1 udp \d+ (\S+) (\d+) typ host/gm);
  // Prefer addresses typical of Wi-Fi over those of the mobile network.
  const rank = ({ host }: (typeof endpoints)[number]) =>
    [/^(192\.168|172\.(1[6-9]|2\d|3[01]))\./, /^10\./, /\./, /:/].findIndex((kind) => kind.test(host));
  return {
    fingerprint: btoa(String.fromCharCode(...bytes.map((byte) => parseInt(byte, 16)))).replace('=', ''),
    ufrag: readAttribute('ice-ufrag:'),
    password: readAttribute('ice-pwd:'),
    addresses: endpoints.sort((a, b) => rank(a) - rank(b)).slice(0, maxAddresses),
  };
}

/**
 * Builds a WebRTC answer (SDP) from the other phone's link code. Normally one side sends an offer and the
 * other answers. Here each phone makes an offer and builds the answer itself, so either can scan first.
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

/**
 * Builds the ICE candidates for the addresses in a link code.
 * @param round The retry number. Each round uses new candidate IDs, which makes the browser retry addresses
 * that failed.
 */
export const buildCandidates = ({ addresses }: LinkCode, round: number): RTCIceCandidateInit[] =>
  addresses.map(({ host, port }, index) => ({
    candidate: `candidate:${round * maxAddresses + index} 1 udp ${2122260223 - index} ${host} ${port} typ host`,
    sdpMid: '0',
  }));

/**
 * Guesses whether two phones are on the same network, by comparing the start of their IP addresses. An mDNS
 * name (`….local`) hides the address, so it is assumed to match.
 */
export function mayShareNetwork(one: LinkCode, other: LinkCode): boolean {
  const getNetworkPrefix = (host: string) => host.split(/[.:]/, 2).join();
  return one.addresses.some((a) =>
    other.addresses.some(
      (b) =>
        a.host.endsWith('.local') ||
        b.host.endsWith('.local') ||
        getNetworkPrefix(a.host) === getNetworkPrefix(b.host),
    ),
  );
}

const parseAddresses = (text: string, addressPattern: RegExp) =>
  [...text.matchAll(addressPattern)].map(([, host = '', port]) => ({ host, port: Number(port) }));
