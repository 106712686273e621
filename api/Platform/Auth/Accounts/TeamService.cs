using Actors.Privacy;

namespace Actors.Api.Auth;

/// <summary>Lets administrators invite staff and manage their accounts. The audit log names accounts by ID.</summary>
internal sealed class TeamService(
    StaffAccountStore accounts,
    StaffLinkStore linkStore,
    AccountLinks links,
    CredentialNotices notices,
    AccountOptions options,
    RoleAssignmentValidator validator,
    AccessExpiryService accessExpiry,
    ErasureStore erasures,
    IEnumerable<IDepartureContributor> departures,
    StaffActions actions,
    AuditTrail audit,
    TimeProvider time
)
{
    private static readonly TimeSpan s_invitationLifetime = TimeSpan.FromDays(7);
    private static readonly TimeSpan s_resetLifetime = TimeSpan.FromDays(1);

    public async Task<ListPage<TeamMember>> ListAsync(
        Caller caller,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var access = actions.Authorize(caller, Scopes.Admin);
        var page = await accounts.ListAsync(query, cancellationToken);
        await access.RecordReadAsync(PlatformAudit.ViewTeam);
        return page.Select(account => TeamMember.From(account, time.GetUtcNow()));
    }

    public async Task<TeamMember> GetAsync(Caller caller, string id, CancellationToken cancellationToken)
    {
        var access = actions.Authorize(caller, Scopes.Admin);
        var account = await GetAccountAsync(id, cancellationToken);
        await access.RecordReadAsync(PlatformAudit.GetStaff, subject: account.Id);
        return TeamMember.From(account, time.GetUtcNow());
    }

    public Task<IssuedAccountLink> InviteAsync(
        Caller caller,
        InviteStaffRequest request,
        CancellationToken cancellationToken
    ) =>
        actions.RunAsync(
            caller,
            PlatformAudit.InviteStaff,
            Scopes.Admin,
            about: "",
            async () =>
            {
                EnsureCanIssueLink(request.SendEmail);
                var account = AccountRules.CreateAccount(request.Email, request.Name, request.Roles);
                await validator.EnsureValidAsync(request.Roles, cancellationToken);
                await EnsureRolesEndWithCallerAsync(caller, request.Roles, cancellationToken);
                var (link, url) = CreateLink(caller, account);
                if (!await accounts.TryInviteAsync(account, link, cancellationToken))
                {
                    throw new ProblemException(AccountProblems.EmailInUse);
                }

                return await DeliverAsync(account, link, url, request.SendEmail);
            },
            issued => Describe(issued.AccountId, request.Roles)
        );

    /// <summary>Issues a new invitation or, for an active account, a reset link. Earlier links stop working.</summary>
    public Task<IssuedAccountLink> IssueLinkAsync(
        Caller caller,
        string id,
        bool sendEmail,
        CancellationToken cancellationToken
    ) => actions.RunAsync(caller, PlatformAudit.IssueSignInLink, Scopes.Admin, id, async () =>
        {
            EnsureCanIssueLink(sendEmail);
            var account = await GetAccountAsync(id, cancellationToken);
            if (account.PasswordHash is not null)
            {
                // The current roles are no limit: the caller could remove them, and another administrator restore them.
                await accessExpiry.EnsurePermanentAsync(caller, cancellationToken);
            }

            await EnsureRolesEndWithCallerAsync(caller, account.Roles, cancellationToken);
            var (link, url) = CreateLink(caller, account);
            if (!await linkStore.TryReplaceLinksAsync(account.Id, link, cancellationToken))
            {
                throw new ProblemException(
                    Problem.Conflict,
                    Translatable("The account is deactivated. Reactivate it first.")
                );
            }

            if (account.IsActive && !sendEmail)
            {
                await notices.SendAsync(
                    account,
                    Translatable("An administrator created a link that resets your password.")
                );
            }

            return await DeliverAsync(account, link, url, sendEmail);
        });

    /// <summary>Replaces the roles. Open consoles get the new rights within a few seconds.</summary>
    public Task<TeamMember> SetRolesAsync(
        Caller caller,
        string id,
        IReadOnlyList<RoleAssignment> roles,
        CancellationToken cancellationToken
    ) =>
        actions.RunAsync(
            caller,
            PlatformAudit.SetRoles,
            Scopes.Admin,
            id,
            async () =>
            {
                var account = await GetAccountAsync(id, cancellationToken);
                await validator.EnsureValidAsync(roles, cancellationToken, account.Roles);
                var changedRoles = roles.Where(role => !HasRole(account, role)).ToList();
                await EnsureRolesEndWithCallerAsync(caller, changedRoles, cancellationToken);
                if (!await accounts.TrySetRolesAsync(account.Id, roles, cancellationToken))
                {
                    throw new ProblemException(AccountProblems.LastAdministrator);
                }

                return TeamMember.From(account with { Roles = roles }, time.GetUtcNow());
            },
            changed => Describe(changed.Id, changed.Roles)
        );

    /// <summary>Returns what ends when the account is deactivated, and what goes on.</summary>
    public async Task<IReadOnlyList<DepartureEffect>> ListDepartureEffectsAsync(
        Caller caller,
        string id,
        CancellationToken cancellationToken
    )
    {
        actions.Authorize(caller, Scopes.Admin);
        List<DepartureEffect> effects = [];
        if (await accounts.FindAsync(id, cancellationToken) is { } account)
        {
            foreach (var contributor in departures)
            {
                effects.AddRange(await contributor.ListEffectsAsync(account, cancellationToken));
            }
        }

        return effects;
    }

    /// <summary>Ends the account's sessions and links, and stops it from signing in.</summary>
    /// <param name="force">Whether it may be the last administrator, if the caller's access is permanent.</param>
    public Task DeactivateAsync(Caller caller, string id, bool force, CancellationToken cancellationToken) =>
        actions.RunAsync(caller, PlatformAudit.DeactivateAccount, Scopes.Admin, id, () =>
            DeactivateAccountAsync(caller, id, force, cancellationToken)
        );

    public Task ReactivateAsync(Caller caller, string id, CancellationToken cancellationToken) =>
        actions.RunAsync(caller, PlatformAudit.ReactivateAccount, Scopes.Admin, id, async () =>
        {
            var account = await GetAccountAsync(id, cancellationToken);
            await EnsureRolesEndWithCallerAsync(caller, account.Roles, cancellationToken);
            await accounts.ReactivateAsync(account.Id, cancellationToken);
            return true;
        });

    /// <summary>Deactivates the account at once, and requests its erasure.</summary>
    public Task DeleteAsync(Caller caller, string id, CancellationToken cancellationToken) =>
        actions.RunAsync(caller, PlatformAudit.DeleteAccount, Scopes.Admin, id, async () =>
        {
            var account = await DeactivateAccountAsync(caller, id, force: false, cancellationToken);
            await audit.FlushSummariesAsync();
            await erasures.RequestAsync(StaffAccountHandler.KindName, account.Id, CancellationToken.None);
            return true;
        });

    /// <summary>
    /// Deactivates accounts that are about to be erased, so that none can become the last administrator.
    /// </summary>
    /// <exception cref="ProblemException">No administrator would be left.</exception>
    public async Task DeactivateForErasureAsync(
        Caller caller,
        IReadOnlyList<string> ids,
        CancellationToken cancellationToken
    )
    {
        // Check all first, because a refused request must change nothing.
        var allowLastAdmin = !options.Enabled && !await accessExpiry.IsTemporaryAsync(caller, cancellationToken);
        if (!allowLastAdmin && await accounts.AreLastAdminsAsync(ids, cancellationToken))
        {
            throw new ProblemException(AccountProblems.LastAdministrator);
        }

        foreach (var id in ids)
        {
            if (await accounts.FindAsync(id, cancellationToken) is not null)
            {
                await DeactivateAccountAsync(caller, id, force: false, cancellationToken);
            }
        }
    }

    private static bool HasRole(StaffAccount account, RoleAssignment role) =>
        account.Roles.Any(held =>
            held.Role == role.Role
            && held.ExpiresAt == role.ExpiresAt
            && held.Campaigns.ToHashSet(StringComparer.Ordinal).SetEquals(role.Campaigns)
        );

    private static AuditDetails Describe(string id, IEnumerable<RoleAssignment> roles) =>
        $"{id}: " + AuditDetails.Join("; ", roles.Select(DescribeRole));

    private static AuditDetails DescribeRole(RoleAssignment role)
    {
        var campaigns = role.Campaigns.Count == 0 ? "" : $" for {string.Join(' ', role.Campaigns)}";
        return role.Role + campaigns + AuditWords.Expiry(role.ExpiresAt);
    }

    private async Task<StaffAccount> GetAccountAsync(string id, CancellationToken cancellationToken) =>
        await accounts.FindAsync(id, cancellationToken) ?? throw new ProblemException(Problem.NotFound);

    private async Task<StaffAccount> DeactivateAccountAsync(
        Caller caller,
        string id,
        bool force,
        CancellationToken cancellationToken
    )
    {
        var account = await GetAccountAsync(id, cancellationToken);

        // A temporary administrator could not reactivate the account.
        var allowLastAdmin =
            (force || !options.Enabled) && !await accessExpiry.IsTemporaryAsync(caller, cancellationToken);
        if (!await accounts.TryDeactivateAsync(account.Id, allowLastAdmin, cancellationToken))
        {
            throw new ProblemException(AccountProblems.LastAdministrator);
        }

        return account;
    }

    private void EnsureCanIssueLink(bool sendEmail)
    {
        if (!options.Enabled)
        {
            throw new ProblemException(AccountProblems.Disabled);
        }

        if (sendEmail && !links.CanSendEmail)
        {
            throw new ProblemException(
                Problem.Conflict,
                Translatable("No mail server is configured. Create the link without an email, and pass it on yourself.")
            );
        }
    }

    /// <summary>Prevents a temporary administrator from keeping access through an account that lasts longer.</summary>
    private async Task EnsureRolesEndWithCallerAsync(
        Caller caller,
        IReadOnlyList<RoleAssignment> roles,
        CancellationToken cancellationToken
    )
    {
        var origin = await accessExpiry.GetOriginAsync(caller, cancellationToken);
        if (origin.NotAfter is { } notAfter && roles.Any(role => role.ExpiresAt is null || role.ExpiresAt > notAfter))
        {
            throw new ProblemException(
                Problem.Forbidden,
                Translatable("Your own access expires, so you can only give access that expires no later than yours.")
            );
        }
    }

    private (StaffLink Link, string Url) CreateLink(Caller caller, StaffAccount account)
    {
        var (link, url) = account.PasswordHash is null
            ? links.Create(caller.BaseUrl + AccountLinks.InvitationPath, s_invitationLifetime)
            : links.Create(caller.BaseUrl + AccountLinks.ResetPath, s_resetLifetime);
        return (link with { IssuedBy = caller.Id }, url);
    }

    private async Task<IssuedAccountLink> DeliverAsync(StaffAccount account, StaffLink link, string url, bool sendEmail)
    {
        if (!sendEmail)
        {
            return new IssuedAccountLink(account.Id, url, link.ExpiresAt);
        }

        await links.SendAsync(account, link, url, CancellationToken.None);
        return new IssuedAccountLink(account.Id, Url: null, link.ExpiresAt);
    }
}
