// Runs real SMTP servers, controlled by JSON lines on standard input: { id, settings } starts one and { id }
// stops it.
// Each output line is { id, message }: first the port, then each accepted mail, then null after stopping.
// Settings given as an argument start one server whose messages are printed without the envelope.
import { createInterface } from 'node:readline';
import { buffer } from 'node:stream/consumers';
import ICAL from 'ical.js';
import PostalMime from 'postal-mime';
import { SMTPServer } from 'smtp-server';

const servers = new Map();
const print = (line) => process.stdout.write(`${JSON.stringify(line)}\n`);
const refuse = (code, text) => Object.assign(new Error(text), { responseCode: code });

// Parse the mail with an independent library.
function appointmentOf(file) {
  const calendar = new ICAL.Component(ICAL.parse(new TextDecoder().decode(file.content)));
  const event = new ICAL.Event(calendar.getFirstSubcomponent('vevent'));
  const value = (name) => event.component.getFirstPropertyValue(name)?.toString() ?? null;
  const [alarm] = event.component.getAllSubcomponents('valarm');
  return {
    type: file.mimeType,
    method: calendar.getFirstPropertyValue('method'),
    typeMethod: file.method ?? null,
    uid: event.uid,
    sequence: event.sequence,
    start: event.startDate.toJSDate().toISOString(),
    end: event.endDate.toJSDate().toISOString(),
    summary: event.summary,
    location: event.location,
    description: event.description,
    url: value('url'),
    status: value('status'),
    organizer: value('organizer'),
    alarm: alarm?.getFirstPropertyValue('trigger')?.toString() ?? null,
  };
}

function start(settings, say) {
  const deferred = new Set();
  // settings.quota lists, for each attempt in turn, whether the account's quota refuses it.
  const quota = settings.quota ?? [];
  // settings.refusals lists the replies that the next commands get: { signIn, sender, recipient, content }.
  const refusal = (stage) => {
    const reply = settings.refusals?.[stage]?.shift();
    return reply ? refuse(Number(reply.slice(0, 3)), reply.slice(4)) : undefined;
  };
  const counts = { connections: 0, signIns: 0, mostOpen: 0 };
  const open = new Set();
  const server = new SMTPServer({
    maxClients: settings.maxClients,
    secure: settings.secure ?? false,
    disabledCommands: settings.disabled ?? [],
    authMethods: settings.methods ?? ['PLAIN', 'LOGIN'],
    authOptional: !settings.user,
    hideSMTPUTF8: settings.hideSMTPUTF8 ?? false,
    key: settings.key,
    cert: settings.cert,
    disableReverseLookup: true,
    closeTimeout: 1,
    onConnect: (session, done) => {
      counts.connections++;
      open.add(session.id);
      counts.mostOpen = Math.max(counts.mostOpen, open.size);
      done();
    },
    onClose: (session) => open.delete(session.id),
    onAuth: (auth, _session, done) => {
      counts.signIns++;
      const refused = refusal('signIn');
      if (refused) return done(refused);
      return auth.username === settings.user && (auth.password ?? auth.accessToken) === settings.password
        ? done(null, { user: auth.username })
        : done(refuse(535, 'wrong name or password'));
    },
    onMailFrom: (_from, _session, done) => done(refusal('sender')),
    onRcptTo: ({ address }, _session, done) => {
      const refused = refusal('recipient');
      if (refused) return done(refused);
      if (address.startsWith('nobody')) return done(refuse(550, `no such user ${address}`));
      if (address.startsWith('poison')) return done(refuse(554, '5.7.1 rejected by policy'));
      if (address.startsWith('grey-') && !deferred.has(address)) {
        deferred.add(address);
        return done(refuse(450, '4.2.1 greylisted'));
      }
      if (address.startsWith('later') && !deferred.has(address)) {
        deferred.add(address);
        return done(refuse(451, 'try again later'));
      }
      return done();
    },
    onData: async (stream, session, done) => {
      // The stream fails if a test kills the sender in the middle of a message.
      const raw = await buffer(stream).catch(() => null);
      if (raw === null) {
        done(refuse(451, 'incomplete message'));
        return;
      }
      if (quota.shift()) {
        done(refuse(550, '5.4.5 Daily user sending limit exceeded.'));
        return;
      }
      const refused = refusal('content');
      if (refused) {
        done(refused);
        return;
      }
      const mail = await PostalMime.parse(raw);
      say({
        ...counts,
        from: session.envelope.mailFrom.address,
        to: session.envelope.rcptTo.map(({ address }) => address),
        secure: session.secure,
        user: session.user ?? null,
        messageId: mail.messageId,
        subject: mail.subject,
        sender: mail.from,
        recipients: mail.to,
        copies: mail.cc ?? [],
        replyTo: mail.replyTo ?? [],
        inReplyTo: mail.inReplyTo ?? null,
        references: mail.references ?? null,
        text: mail.text,
        html: mail.html ?? null,
        attachments: mail.attachments.map((file) => ({
          name: file.filename,
          type: file.mimeType,
          size: file.content.byteLength,
        })),
        images: Object.fromEntries(
          mail.attachments
            .filter((file) => file.contentId)
            .map((file) => [file.contentId, Buffer.from(file.content).toString('base64')]),
        ),
        appointments: mail.attachments
          .filter((file) => file.mimeType === 'text/calendar' || file.mimeType === 'application/ics')
          .map(appointmentOf),
      });
      // settings.drop ends the session after each mail, as after an idle timeout: with a 421, or silently.
      const connection = [...server.connections].find(({ id }) => id === session.id);
      if (session.envelope.rcptTo[0].address.startsWith('unconfirmed')) connection?.close();
      done();
      if (settings.drop === 'reply') connection?.send(421, '4.4.2 Timeout - closing connection');
      if (settings.drop === 'silent') connection?.close();
    },
  });
  server.on('error', () => {});
  server.listen(0, '127.0.0.1', () => say({ port: server.server.address().port }));
  return server;
}

if (process.argv[2]) start(JSON.parse(process.argv[2]), print);

for await (const line of createInterface({ input: process.stdin })) {
  const { id, settings } = JSON.parse(line);
  const say = (message) => print({ id, message });
  if (settings) {
    servers.set(id, start(settings, say));
  } else {
    servers.get(id).close(() => say(null));
    servers.delete(id);
  }
}
// Standard input ends when the test process exits.
process.exit(0);
