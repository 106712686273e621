// Runs npm's oidc-provider with one client. The first argument is JSON: { issuer, site, secret, key, ...switches }.
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import Provider from 'oidc-provider';

const settings = JSON.parse(process.argv[2]);
const { issuer, site } = settings;

// Tests move this clock instead of waiting.
const realNow = Date.now;
let clockOffsetMs = 0;
Date.now = () => realNow() + clockOffsetMs;

const rolesByAccount = new Map();
const page = (content) => `<!DOCTYPE html><title>Provider</title><main>${content}</main>`;

const provider = new Provider(issuer, {
  clients: [
    {
      client_id: 'actors',
      client_secret: settings.secret,
      token_endpoint_auth_method: 'client_secret_post',
      redirect_uris: [`${site}/console/oidc/callback`],
      post_logout_redirect_uris: [`${site}/console/sign-in`],
      backchannel_logout_uri: `${site}/console/oidc/backchannel-logout`,
      backchannel_logout_session_required: true,
      require_auth_time: settings.alwaysSendsAuthTime,
    },
  ],
  jwks: { keys: [settings.key] },
  cookies: { keys: ['only-for-tests'] },
  claims: { openid: ['sub'], profile: ['name', 'roles'] },
  features: {
    devInteractions: { enabled: false },
    backchannelLogout: { enabled: true },
    pushedAuthorizationRequests: { enabled: settings.pushedRequests },
    rpInitiatedLogout: {
      enabled: settings.endSession,
      logoutSource(context, form) {
        context.body = page(`${form}<button form="op.logoutForm" name="logout" value="yes">Sign out</button>`);
      },
    },
  },
  findAccount: (_, accountId) => ({
    accountId,
    claims: () => ({ sub: accountId, name: accountId.slice('id-'.length), roles: rolesByAccount.get(accountId) }),
  }),
  // The client is the organisation's own, so there is no consent page.
  async loadExistingGrant({ oidc }) {
    const grant = new oidc.provider.Grant({ clientId: oidc.client.clientId, accountId: oidc.session.accountId });
    grant.addOIDCScope('openid profile');
    await grant.save();
    return grant;
  },
});

provider.use(async (context, next) => {
  if (context.path === '/advance-clock') {
    clockOffsetMs += Number(context.query.seconds) * 1000;
    context.status = 204;
  } else if (!context.path.startsWith('/interaction/')) {
    await next();
  } else if (context.method === 'GET') {
    const fields = '<input name="name" aria-label="Name"><input name="roles" aria-label="Roles">';
    context.body = page(`<form method="post">${fields}<button>Continue</button></form>`);
  } else {
    const form = new URLSearchParams(await text(context.req));
    const accountId = `id-${form.get('name')}`;
    rolesByAccount.set(accountId, form.get('roles').split(' '));
    context.status = 303;
    context.redirect(await provider.interactionResult(context.req, context.res, { login: { accountId } }));
  }
});

await once(provider.listen(new URL(issuer).port, '127.0.0.1'), 'listening');
console.log('listening');
process.stdin.on('end', () => process.exit()).resume();
