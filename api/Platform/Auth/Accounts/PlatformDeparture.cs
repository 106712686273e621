using Actors.Webhooks;

namespace Actors.Api.Auth;

/// <summary>Says what becomes of a colleague's sign-in, emails, API keys and webhooks.</summary>
internal sealed class PlatformDeparture(TokenService tokens, WebhookStore webhooks) : IDepartureContributor
{
    public async Task<IReadOnlyList<DepartureEffect>> ListEffectsAsync(
        StaffAccount account,
        CancellationToken cancellationToken
    )
    {
        List<DepartureEffect> effects =
        [
            new(
                Translatable(
                    "Signing in, open sessions, and the invitation and reset links that they received or issued."
                ),
                Ends: true
            ),
            new(
                Translatable("All reports, alerts and warnings by email, including those that are waiting."),
                Ends: true
            ),
        ];
        if (await tokens.ListCreatedByAsync(account.Id, cancellationToken) is [_, ..] keys)
        {
            var text = Translatable(
                "The API keys that they created, until you revoke them: {names}.",
                string.Join(", ", keys.Select(key => key.Name))
            );
            effects.Add(new(text, Ends: false) { Href = "/console/tokens" });
        }

        foreach (var hook in await webhooks.ListAsync(cancellationToken))
        {
            if (MailAddresses.GetKey(hook.Email) == MailAddresses.GetKey(account.Email))
            {
                var text = Translatable("The webhook “{name}”, which needs another contact address.", hook.Name);
                effects.Add(new(text, Ends: false) { Href = $"/console/webhooks/{hook.Id}" });
            }
        }

        effects.Add(
            new(
                Translatable(
                    "Links that belong to no account, such as those of scanners, and messages that they scheduled."
                ),
                Ends: false
            )
        );
        return effects;
    }
}
