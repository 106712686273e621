// Runs npm's oidc-provider with one client. The first argument is JSON: { issuer, site, secret, key, ...switches }.
import { createHmac } from 'node:crypto';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import Provider, { interactionPolicy } from 'oidc-provider';

const settings = JSON.parse(process.argv[2]);
const { issuer, site } = settings;

// Tests move this clock instead of waiting.
const realNow = Date.now;
let clockOffsetMs = 0;
Date.now = () => realNow() + clockOffsetMs;

const rolesByAccount = new Map();
const page = (content) => `<!DOCTYPE html><title>Provider</title><main>${content}</main>`;

// A member of ProviderBehaviour, which describes them.
let behaviour = 'Standard';
const hasConsentPage = () => behaviour === 'Authentic' || behaviour === 'LemonLdap';
const loginRules = {
  Authentic: ({ prompt, age, maxAge }) => prompt || age >= maxAge,
  LemonLdap: ({ prompt, age, maxAge }) => (prompt && age > 5) || (maxAge > 0 && age > maxAge),
  IgnoresMaxAge: ({ prompt, hasJustLoggedIn }) => prompt && !hasJustLoggedIn,
  IgnoresMaxAgeAndPrompt: () => false,
};

// The library applies this policy to the first request, and again after each form.
const policy = interactionPolicy.base();
for (const reason of ['login_prompt', 'max_age']) {
  const check = policy.get('login').checks.get(reason);
  const standardRule = check.check;
  check.check = (context) => {
    const { prompts, params, session, result } = context.oidc;
    const request = {
      prompt: prompts.has('login'),
      age: Math.floor(Date.now() / 1000) - session.loginTs,
      maxAge: Number(params.max_age),
      hasJustLoggedIn: Boolean(result?.login),
    };
    return loginRules[behaviour]?.(request) ?? standardRule(context);
  };
}
const needsConsent = ({ oidc }) => hasConsentPage() && !oidc.result?.consent;
policy.get('consent').checks.add(new interactionPolicy.Check('consent_page', 'consent is required', needsConsent));

function signWithClientSecret(token) {
  const content = `${Buffer.from('{"alg":"HS256","typ":"JWT"}').toString('base64url')}.${token.split('.')[1]}`;
  return `${content}.${createHmac('sha256', settings.secret).update(content).digest('base64url')}`;
}

const provider = new Provider(issuer, {
  interactions: { policy },
  // The library's dispatcher refuses loopback addresses, and the site that receives back-channel logouts has one.
  fetch: (url, options) => fetch(url, new URL(url).origin === site ? { ...options, dispatcher: undefined } : options),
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
  // Grant all scopes, so that only needsConsent leads to the consent page.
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
  } else if (context.path === '/set-behaviour') {
    behaviour = context.query.name;
    context.status = 204;
  } else if (context.path.startsWith('/interaction/')) {
    await interact(context);
  } else {
    await next();
    if (behaviour === 'SignsWithClientSecret' && context.body?.id_token) {
      context.body.id_token = signWithClientSecret(context.body.id_token);
    }
  }
});

async function interact(context) {
  const interaction = await provider.interactionDetails(context.req, context.res);
  const isLogin = interaction.prompt.name === 'login';
  if (context.method === 'GET') {
    const fields = isLogin ? '<input name="name" aria-label="Name"><input name="roles" aria-label="Roles">' : '';
    context.body = page(`<form method="post">${fields}<button>Continue</button></form>`);
    return;
  }

  const result = isLogin ? await logIn(interaction, new URLSearchParams(await text(context.req))) : { consent: {} };
  const options = { mergeWithLastSubmission: false };
  context.status = 303;
  context.redirect(await provider.interactionResult(context.req, context.res, result, options));
}

async function logIn(interaction, form) {
  const accountId = `id-${form.get('name')}`;
  rolesByAccount.set(accountId, form.get('roles').split(' '));

  // End another user's session here, because the library would do it with a page that needs JavaScript.
  if (interaction.session && interaction.session.accountId !== accountId) {
    await (await provider.Session.findByUid(interaction.session.uid)).destroy();
    delete interaction.session;
    await interaction.persist();
  }

  return { login: { accountId } };
}

await once(provider.listen(new URL(issuer).port, '127.0.0.1'), 'listening');
console.log('listening');
process.stdin.on('end', () => process.exit()).resume();
