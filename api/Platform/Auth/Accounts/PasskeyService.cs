using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Identity;

namespace Actors.Api.Auth;

/// <summary>Adds passkeys to accounts, and signs staff in with them (WebAuthn).</summary>
/// <remarks>
/// Identity does not remember which challenges were answered. Each challenge is therefore stored in the database, and
/// the first answer deletes it, whichever API process receives it.
/// </remarks>
internal sealed class PasskeyService(
    IPasskeyHandler<StaffAccount> handler,
    PasskeyStore store,
    OwnAccountService ownAccount,
    SignInLimiter limiter,
    SessionService sessions,
    OrganisationProvider organisation,
    CredentialNotices notices,
    AuditTrail audit,
    TimeProvider time
)
{
    private const string NoAccount = "";
    private static readonly TimeSpan s_challengeLifetime = TimeSpan.FromMinutes(5);

    /// <summary>
    /// Returns the origin that browsers report for a base URL, or null if passkeys cannot work there. They need HTTPS
    /// and a host name, or localhost.
    /// </summary>
    public static string? FindOrigin(string baseUrl)
    {
        if (!Uri.TryCreate(baseUrl, UriKind.Absolute, out var url) || url.HostNameType is not UriHostNameType.Dns)
        {
            return null;
        }

        var port = url.IsDefaultPort ? "" : $":{url.Port}";
        return url is { Scheme: "https" } or { Host: "localhost" } ? $"{url.Scheme}://{url.IdnHost}{port}" : null;
    }

    /// <summary>Names a passkey in the audit log.</summary>
    public static AuditDetails Describe(string id, AuditDetails change) => AuditWords.Passkey + $" {id[..8]} " + change;

    /// <summary>Starts adding a passkey. It needs the password, so that a stolen session cannot add one.</summary>
    public async Task<PasskeyChallenge> StartAddingAsync(HttpContext http, string name, string password)
    {
        // Report these errors before the authenticator has created a passkey.
        _ = AccountRules.ParseName(name);
        var account = await ownAccount.ReauthenticateAsync(http, password);
        var existing = await store.ListAsync(account.Id, http.RequestAborted);
        if (existing.Length >= PasskeyStore.MaxPasskeysPerAccount)
        {
            throw new ProblemException(
                Problem.Conflict,
                Translatable(
                    "An account can have {max} passkeys. Remove one first.",
                    PasskeyStore.MaxPasskeysPerAccount
                )
            );
        }

        var user = new PasskeyUserEntity
        {
            Id = account.Id,
            Name = account.Email,
            DisplayName = account.Name,
        };
        var options = await handler.MakeCreationOptionsAsync(user, http);

        // Identity names the relying party after its domain, and has no option for the name that browsers show.
        var named = JsonNode.Parse(options.CreationOptionsJson)!;
        named["rp"]!["name"] = organisation.Current.Name;
        return await StoreChallengeAsync(http, account.Id, named.ToJsonString(), options.AttestationState);
    }

    public async Task FinishAddingAsync(HttpContext http, string name, string challenge, string credential)
    {
        var validName = AccountRules.ParseName(name);
        var account = await ownAccount.GetSignedInAsync(http);
        var result = await handler.PerformAttestationAsync(
            new PasskeyAttestationContext
            {
                HttpContext = http,
                CredentialJson = credential,
                AttestationState = await TakeChallengeAsync(http, challenge, account.Id),
            }
        );
        if (result is not { Succeeded: true, Passkey: { } created } || result.UserEntity?.Id != account.Id)
        {
            throw await RejectAsync(http, result.Failure);
        }

        var passkey = new StaffPasskey(
            PasskeyStore.GetId(created.CredentialId),
            account.Id,
            validName,
            JsonSerializer.Serialize(created),
            time.GetUtcNow(),
            UsedAt: null
        );
        if (!await store.TryAddAsync(passkey, account.Stamp, CancellationToken.None))
        {
            throw new ProblemException(AccountProblems.PasskeyRejected);
        }

        var caller = Caller.From(http.User).WithRequest(http);
        await audit.AddAsync(
            caller,
            PlatformAudit.AddPasskey,
            StatusCodes.Status201Created,
            Describe(passkey.Id, AuditWords.Added)
        );
        await notices.SendAsync(account, Translatable("A passkey was added to your account."));
    }

    /// <summary>Starts a sign-in. It names no account, so it reveals none.</summary>
    public async Task<PasskeyChallenge> StartSignInAsync(HttpContext http)
    {
        await limiter.CountChallengeAsync(http);
        var options = await handler.MakeRequestOptionsAsync(user: null, http);
        return await StoreChallengeAsync(http, NoAccount, options.RequestOptionsJson, options.AssertionState);
    }

    public async Task FinishSignInAsync(HttpContext http, string challenge, string credential)
    {
        var result = await handler.PerformAssertionAsync(
            new PasskeyAssertionContext
            {
                HttpContext = http,
                CredentialJson = credential,
                AssertionState = await TakeChallengeAsync(http, challenge, NoAccount),
            }
        );
        if (result is not { Succeeded: true, Passkey: { } passkey, User: { IsActive: true } account })
        {
            throw await RejectAsync(http, result.Failure);
        }

        // Store the new signature counter, by which Identity detects a cloned authenticator.
        var id = PasskeyStore.GetId(passkey.CredentialId);
        if (!await store.TryRecordUseAsync(id, JsonSerializer.Serialize(passkey), http.RequestAborted))
        {
            throw new ProblemException(AccountProblems.PasskeyRejected);
        }

        await sessions.SignInAsync(http, account);
    }

    /// <summary>Returns the error to throw. Identity reports a database outage as a failed verification.</summary>
    private static async Task<ProblemException> RejectAsync(HttpContext http, PasskeyException? failure) =>
        failure?.InnerException is { } cause && Outages.IsOutage(cause)
            ? new ProblemException(Problem.Unavailable)
            : await SignInLimiter.CountFailureAsync(http, AccountProblems.PasskeyRejected);

    private async Task<PasskeyChallenge> StoreChallengeAsync(
        HttpContext http,
        string accountId,
        string optionsJson,
        string? state
    )
    {
        var id = TokenSecret.Create();
        var expiresAt = time.GetUtcNow() + s_challengeLifetime;
        await store.AddChallengeAsync(id, accountId, state ?? "", expiresAt, http.RequestAborted);
        return new PasskeyChallenge(id, JsonSerializer.Deserialize<JsonElement>(optionsJson));
    }

    private async Task<string> TakeChallengeAsync(HttpContext http, string id, string accountId) =>
        await store.TakeChallengeAsync(id, accountId, http.RequestAborted)
        ?? throw await SignInLimiter.CountFailureAsync(http, AccountProblems.PasskeyRejected);
}

/// <summary>What a browser needs to create or use a passkey.</summary>
/// <param name="Id">The ID that the browser sends back with its answer.</param>
/// <param name="Options">The WebAuthn options.</param>
internal sealed record PasskeyChallenge(string Id, JsonElement Options);
