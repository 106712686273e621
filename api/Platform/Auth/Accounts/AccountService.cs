namespace Actors.Api.Auth;

/// <summary>What people who are not signed in can do: sign in with a password, use a link, or ask for one.</summary>
internal sealed class AccountService(
    StaffAccountStore accounts,
    StaffLinkStore linkStore,
    StaffPasswordStore passwordStore,
    PasswordService passwords,
    AccountLinks links,
    CredentialNotices notices,
    InitialAdminLink initialLink,
    SignInLimiter limiter,
    SessionService sessions,
    AuditTrail audit,
    TimeProvider time
)
{
    /// <summary>
    /// The shortest duration of a response that must not reveal whether an account exists. It hides the database writes
    /// that only an existing account causes.
    /// </summary>
    private static readonly TimeSpan s_uniformDuration = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan s_resetLifetime = TimeSpan.FromHours(1);
    private static readonly TimeSpan s_minResetInterval = TimeSpan.FromMinutes(15);

    /// <exception cref="ProblemException">The sign-in failed, or the client is rate-limited.</exception>
    public async Task SignInAsync(HttpContext http, string email, string password)
    {
        var uniformDuration = Task.Delay(s_uniformDuration, time, http.RequestAborted);
        var account = await FindByEmailAsync(email, http.RequestAborted);
        var isRight = await limiter.CheckPasswordAsync(http, account, password);
        if (isRight && account is not null)
        {
            await sessions.SignInAsync(http, account);
            return;
        }

        // What was typed is not recorded, because it can be a stranger's address or a password.
        await audit.AddFailedAttemptAsync(CreateAnonymousEvent(http, PlatformAudit.SignIn, account?.Id ?? "", "401"));
        await uniformDuration;
        throw new ProblemException(AccountProblems.SignInFailed);
    }

    /// <summary>Emails a reset link if an active account has this address. The response is the same if not.</summary>
    /// <exception cref="ProblemException">Reset by email is not available, or the client is rate-limited.</exception>
    public async Task RequestResetAsync(HttpContext http, string email)
    {
        if (links.SelfServiceBaseUrl is not { } baseUrl)
        {
            throw new ProblemException(
                Problem.Conflict,
                Translatable("Ask your administrator for a link to choose a new password.")
            );
        }

        await limiter.CountResetRequestAsync(http);
        var uniformDuration = Task.Delay(s_uniformDuration, time, http.RequestAborted);
        var (link, url) = links.Create(baseUrl + AccountLinks.ResetPath, s_resetLifetime);
        if (
            await FindByEmailAsync(email, http.RequestAborted) is { } account
            && await linkStore.TryAddLinkAsync(account.Id, link, s_minResetInterval, CancellationToken.None)
        )
        {
            await links.SendAsync(account, link, url, CancellationToken.None);
            await audit.AddAsync(CreateAnonymousEvent(http, PlatformAudit.RequestPasswordReset, account.Id, "200"));
        }

        await uniformDuration;
    }

    /// <summary>Checks a link without using it up.</summary>
    /// <returns>The email address of its account, or null if the link creates the first administrator.</returns>
    /// <exception cref="ProblemException">The link is invalid.</exception>
    public async Task<string?> CheckLinkAsync(HttpContext http, string secret)
    {
        var hash = AccountLinks.Hash(secret);
        if (await IsValidSetupLinkAsync(hash, http.RequestAborted))
        {
            return null;
        }

        var account = await GetByLinkAsync(http, hash);
        return account.Email;
    }

    /// <summary>Accepts an invitation or resets a password, and signs the user in.</summary>
    /// <exception cref="ProblemException">The link or the password is invalid. A valid link stays usable.</exception>
    public async Task UseLinkAsync(HttpContext http, string secret, string password)
    {
        var hash = AccountLinks.Hash(secret);
        var account = await GetByLinkAsync(http, hash);
        var changed = account with
        {
            PasswordHash = await passwords.HashNewAsync(account, password, http.RequestAborted),
            Stamp = StaffAccount.CreateStamp(),
        };
        if (!await passwordStore.TryUseLinkAsync(changed, hash, CancellationToken.None))
        {
            throw new ProblemException(AccountProblems.InvalidLink);
        }

        await notices.SendAsync(changed, Translatable("Your password was set with an invitation or reset link."));
        await RecordAndSignInAsync(
            http,
            changed,
            PlatformAudit.SetPassword,
            account.IsActive ? "password reset" : "invitation accepted"
        );
    }

    /// <summary>Creates the first administrator with a setup link, and signs them in.</summary>
    /// <exception cref="ProblemException">The link or a value is invalid. A valid link stays usable.</exception>
    public async Task CreateFirstAdminAsync(HttpContext http, string secret, string email, string name, string password)
    {
        var hash = AccountLinks.Hash(secret);
        if (!await IsValidSetupLinkAsync(hash, http.RequestAborted))
        {
            throw await SignInLimiter.CountFailureAsync(http, AccountProblems.InvalidLink);
        }

        var role = new RoleAssignment(StaffAccount.AdminRole, Campaigns: [], ExpiresAt: null);
        var account = AccountRules.CreateAccount(email, name, [role]);
        account = account with { PasswordHash = await passwords.HashNewAsync(account, password, http.RequestAborted) };
        if (!await accounts.TryAddFirstAsync(account, hash, CancellationToken.None))
        {
            throw new ProblemException(AccountProblems.InvalidLink);
        }

        await RecordAndSignInAsync(http, account, PlatformAudit.CreateFirstAccount, "first administrator created");
    }

    private static AuditEvent CreateAnonymousEvent(
        HttpContext http,
        AuditAction action,
        string accountId,
        string outcome
    )
    {
        var caller = new Caller("", "", []).WithRequest(http);
        return new AuditEvent(action, who: "", caller.Address, caller.Route, accountId, outcome);
    }

    private async Task<StaffAccount?> FindByEmailAsync(string email, CancellationToken cancellationToken) =>
        AccountRules.NormalizeEmail(email) is { } address
            ? await accounts.FindByEmailAsync(address, cancellationToken)
            : null;

    private async Task<StaffAccount> GetByLinkAsync(HttpContext http, byte[] hash) =>
        await linkStore.FindByLinkAsync(hash, http.RequestAborted)
        ?? throw await SignInLimiter.CountFailureAsync(http, AccountProblems.InvalidLink);

    private async Task<bool> IsValidSetupLinkAsync(byte[] hash, CancellationToken cancellationToken) =>
        initialLink.IsOffered && await linkStore.IsValidSetupLinkAsync(hash, cancellationToken);

    private async Task RecordAndSignInAsync(HttpContext http, StaffAccount account, AuditAction action, string change)
    {
        var caller = new Caller(account.Id, account.Name, []).WithRequest(http);
        await audit.AddAsync(caller, action, StatusCodes.Status200OK, change);
        await sessions.SignInAsync(http, account);
    }
}
