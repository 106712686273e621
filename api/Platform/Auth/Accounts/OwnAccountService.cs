namespace Actors.Api.Auth;

/// <summary>What signed-in staff can do with their own account. It needs no scope.</summary>
internal sealed class OwnAccountService(
    StaffAccountStore accounts,
    StaffPasswordStore passwordStore,
    PasskeyStore passkeys,
    PasswordService passwords,
    SignInLimiter limiter,
    SessionService sessions,
    CredentialNotices notices,
    AuditTrail audit,
    TimeProvider time
)
{
    /// <summary>Returns the caller's account, or null if the caller uses a token or OpenID Connect.</summary>
    public async Task<TeamMember?> FindAsync(Caller caller, CancellationToken cancellationToken) =>
        await accounts.FindAsync(caller.Id, cancellationToken) is { } account
            ? TeamMember.From(account, time.GetUtcNow())
            : null;

    /// <summary>Checks the signed-in user's password before a change of credentials, and returns the account.</summary>
    /// <exception cref="ProblemException">The password is wrong, or the user has no account.</exception>
    public async Task<StaffAccount> ReauthenticateAsync(HttpContext http, string password)
    {
        var account = await GetSignedInAsync(http);
        if (!await limiter.CheckPasswordAsync(http, account, password))
        {
            throw new ProblemException(AccountProblems.WrongPassword);
        }

        return account;
    }

    /// <exception cref="ProblemException">The user has no account.</exception>
    public async Task<StaffAccount> GetSignedInAsync(HttpContext http) =>
        await accounts.FindAsync(Caller.From(http.User).Id, http.RequestAborted)
        ?? throw new ProblemException(Problem.Forbidden, Translatable("You are signed in without a staff account."));

    /// <summary>Changes the password, and ends the account's other sessions.</summary>
    /// <param name="keepPasskeysAndLinks">Whether to keep the passkeys, and the links issued to colleagues.</param>
    /// <exception cref="ProblemException">The current password is wrong, or the new one is not acceptable.</exception>
    public async Task ChangePasswordAsync(
        HttpContext http,
        string currentPassword,
        string newPassword,
        bool keepPasskeysAndLinks
    )
    {
        var account = await ReauthenticateAsync(http, currentPassword);
        var hash = await passwords.HashNewAsync(account, newPassword, http.RequestAborted);
        var session = SessionService.GetSessionId(http.User) ?? "";
        if (
            !await passwordStore.TryChangePasswordAsync(
                account,
                hash,
                session,
                keepPasskeysAndLinks,
                CancellationToken.None
            )
        )
        {
            throw new ProblemException(AccountProblems.WrongPassword);
        }

        sessions.RememberBrowser(http, account with { PasswordHash = hash });
        await audit.AddAsync(
            Caller.From(http.User).WithRequest(http),
            PlatformAudit.SetPassword,
            StatusCodes.Status200OK,
            "password changed"
        );
        await notices.SendAsync(account, Translatable("Your password was changed."));
    }

    public async Task<IReadOnlyList<StaffPasskey>> ListPasskeysAsync(
        Caller caller,
        CancellationToken cancellationToken
    ) => await passkeys.ListAsync(caller.Id, cancellationToken);

    public async Task RenamePasskeyAsync(Caller caller, string id, string name, CancellationToken cancellationToken)
    {
        if (!await passkeys.TryRenameAsync(caller.Id, id, AccountRules.ParseName(name), cancellationToken))
        {
            throw new ProblemException(Problem.NotFound);
        }

        await audit.AddAsync(
            caller,
            PlatformAudit.ChangeOwnAccount,
            StatusCodes.Status200OK,
            PasskeyService.Describe(id, AuditWords.Renamed)
        );
    }

    public async Task RemovePasskeyAsync(Caller caller, string id, CancellationToken cancellationToken)
    {
        if (!await passkeys.TryDeleteAsync(caller.Id, id, cancellationToken))
        {
            throw new ProblemException(Problem.NotFound);
        }

        await audit.AddAsync(
            caller,
            PlatformAudit.ChangeOwnAccount,
            StatusCodes.Status200OK,
            PasskeyService.Describe(id, AuditWords.Removed)
        );
        if (await accounts.FindAsync(caller.Id, CancellationToken.None) is { } account)
        {
            await notices.SendAsync(account, Translatable("A passkey was removed from your account."));
        }
    }
}
