using Actors.Privacy;

namespace Actors.Platform.Tests.Stores;

public abstract class StaffAccountConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private byte _lastLink;

    private StaffAccountStore Accounts => Storage.GetService<StaffAccountStore>();

    private StaffLinkStore Links => Storage.GetService<StaffLinkStore>();

    private StaffPasswordStore Passwords => Storage.GetService<StaffPasswordStore>();

    private StaffAccountDeleter Deleter => Storage.GetService<StaffAccountDeleter>();

    private PasskeyStore Passkeys => Storage.GetService<PasskeyStore>();

    private SessionStore Sessions => Storage.GetService<SessionStore>();

    private DateTimeOffset Now => Storage.Clock.GetUtcNow();

    [Fact]
    public async Task WaitingEmail_ItsLinkReplaced_IsRecalled()
    {
        var account = await JoinAsync("owner");
        var link = new StaffLink(new byte[32], Now.AddDays(1));
        Assert.True(await Links.TryReplaceLinksAsync(account.Id, link, Cancellation));
        var waiting = new WaitingMail("row", new(link.GetMailId(account.Id), [], "Reset", "Link"), Now);
        var reviewer = new StaffLinkReviewer(Links);
        Assert.NotNull(await reviewer.ReviewAsync(waiting, Cancellation));

        Assert.True(await Links.TryReplaceLinksAsync(account.Id, CreateLink(), Cancellation));

        Assert.Null(await reviewer.ReviewAsync(waiting, Cancellation));
    }

    [Fact]
    public async Task FailedInvitation_OutlastsItsEmailAndItsLink_UntilANewLinkIsIssued()
    {
        var mails = Storage.GetService<MailStore>();
        var account = CreateAccount("mistyped");
        var link = new StaffLink(new byte[32], Now.AddDays(7), IssuedBy: "token");
        var row = $"{link.GetMailId(account.Id)}>{account.Email}";
        Assert.True(await Accounts.TryInviteAsync(account, link, Cancellation));
        await mails.EnqueueAsync(row, [1], Now, Cancellation);
        await mails.MarkFailedAsync(row, "451", Now, Cancellation);
        Assert.False(await HasFailedAsync());

        await mails.MarkFailedAsync(row, "550", retryAt: null, Cancellation);
        Storage.Clock.Advance(TimeSpan.FromDays(31));
        await mails.DeleteFinishedAsync(Now, 10, Cancellation);
        await Links.DeleteSpentLinksAsync(Cancellation);

        Assert.True(await HasFailedAsync());
        Assert.True(await Links.TryReplaceLinksAsync(account.Id, CreateLink(), Cancellation));
        Assert.False(await HasFailedAsync());

        async Task<bool> HasFailedAsync() => (await Accounts.FindAsync(account.Id, Cancellation))!.HasMailFailed;
    }

    [Fact]
    public async Task DeletedAccount_IsRecognisedByItsAddress()
    {
        var account = await JoinAsync("leaver");
        Assert.True(await Accounts.TryDeactivateAsync(account.Id, allowLastAdmin: true, Cancellation));

        Assert.True(await Deleter.TryDeleteAsync(account.Id, Cancellation));

        Assert.True(await Storage.GetService<FormerStaff>().ContainsAsync("LEAVER@example.org", Cancellation));
        Assert.False(await Storage.GetService<FormerStaff>().ContainsAsync("other@example.org", Cancellation));
    }

    [Fact]
    public async Task SetupLinks_OfSeveralProcesses_CreateOneAccount()
    {
        StaffLink[] links = [CreateLink(), CreateLink()];
        foreach (var link in links)
        {
            Assert.True(await Links.TryAddSetupLinkAsync(link, Cancellation));
            Assert.True(await Links.IsValidSetupLinkAsync(link.Hash, Cancellation));
        }

        var added = await Task.WhenAll(
            links.Select(link => Accounts.TryAddFirstAsync(CreateAccount($"{link.Hash[0]}"), link.Hash, Cancellation))
        );

        Assert.Single(added, isAdded => isAdded);
        Assert.True(await Accounts.HasAnyAsync(Cancellation));
        Assert.False(await Links.TryAddSetupLinkAsync(CreateLink(), Cancellation));
    }

    [Fact]
    public async Task TwoAdministrators_RemovingEachOther_LeaveOne()
    {
        var ada = await JoinAsync("ada");
        var bob = await JoinAsync("bob");

        var removed = await Task.WhenAll(
            Accounts.TryDeactivateAsync(ada.Id, allowLastAdmin: false, Cancellation),
            Accounts.TrySetRolesAsync(bob.Id, [new("admin", [], Now.AddDays(1))], Cancellation)
        );

        Assert.Single(removed, isRemoved => isRemoved);
        var last = removed[0] ? bob : ada;
        Assert.False(await Deleter.TryDeleteAsync(last.Id, Cancellation));
        Assert.True(await Accounts.AreLastAdminsAsync([last.Id], Cancellation));
        Assert.True(await Accounts.TryDeactivateAsync(last.Id, allowLastAdmin: true, Cancellation));
        Assert.False(await Accounts.AreLastAdminsAsync([last.Id], Cancellation));
    }

    [Fact]
    public async Task CountAttempt_InParallel_AllowsExactlyTheLimit()
    {
        var ada = await JoinAsync("ada");

        var counted = await Task.WhenAll(
            Enumerable.Range(0, 15).Select(_ => Passwords.TryCountAttemptAsync(ada.Id, Cancellation))
        );

        Assert.Equal(StaffPasswordStore.MaxFailures, counted.Count(isCounted => isCounted));
        await Passwords.ClearFailuresAsync(ada.Id, Cancellation);
        Assert.True(await Passwords.TryCountAttemptAsync(ada.Id, Cancellation));
    }

    [Fact]
    public async Task ChangePassword_InvalidatesWhatWasCheckedBefore()
    {
        var ada = await JoinAsync("ada");
        await SignInAsync(ada, "kept");
        var link = CreateLink();
        Assert.True(await Links.TryAddLinkAsync(ada.Id, link, TimeSpan.FromMinutes(1), Cancellation));
        Assert.False(await Links.TryAddLinkAsync(ada.Id, CreateLink(), TimeSpan.FromMinutes(1), Cancellation));
        Assert.NotNull(await Links.FindByLinkAsync(link.Hash, Cancellation));

        Assert.True(
            await Passwords.TryChangePasswordAsync(ada, "new", "kept", keepPasskeysAndLinks: false, Cancellation)
        );
        await SignInAsync(ada, "late");

        var session = Assert.Single(await Sessions.FindValidAsync(["kept", "late"], Cancellation));
        Assert.Equal("kept", session.Id);
        Assert.Equal("admin", Assert.Single(session.Roles!).Role);
        Assert.Null(await Links.FindByLinkAsync(link.Hash, Cancellation));
        Assert.False(
            await Passwords.TryChangePasswordAsync(ada, "stale", "kept", keepPasskeysAndLinks: false, Cancellation)
        );
        Assert.False(await Passkeys.TryAddAsync(CreatePasskey(ada), ada.Stamp, Cancellation));
    }

    [Fact]
    public async Task PasskeysAndChallenges_BelongToOneAccount()
    {
        var ada = await JoinAsync("ada");
        var passkey = CreatePasskey(ada);
        Assert.True(await Passkeys.TryAddAsync(passkey, ada.Stamp, Cancellation));
        await Passkeys.AddChallengeAsync("1", ada.Id, "state", Now.AddMinutes(1), Cancellation);

        Assert.Null(await Passkeys.TakeChallengeAsync("1", "", Cancellation));
        Assert.Equal("state", await Passkeys.TakeChallengeAsync("1", ada.Id, Cancellation));
        Assert.Null(await Passkeys.TakeChallengeAsync("1", ada.Id, Cancellation));
        Assert.False(await Passkeys.TryRenameAsync("other", passkey.Id, "Key", Cancellation));
        Assert.False(await Passkeys.TryDeleteAsync("other", passkey.Id, Cancellation));
        Assert.True(await Passkeys.TryDeleteAsync(ada.Id, passkey.Id, Cancellation));
        Assert.False(await Passkeys.TryRecordUseAsync(passkey.Id, "{}", Cancellation));
        Assert.Null(await Passkeys.FindAsync(passkey.Id, Cancellation));
    }

    [Fact]
    public async Task AddChallenge_AfterAFloodOfSignIns_EvictsOnlyTheOldestSignIn()
    {
        await Passkeys.AddChallengeAsync("before", "staff:ada", "state", Now.AddMinutes(1), Cancellation);
        var tables = Storage.GetService<Tables>();
        await tables.WriteAsync(
            """
            WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < @count)
            INSERT INTO staff_challenge (id, account_id, state, expires_at)
            SELECT 'flood-' || n, '', 'state', @expiresAt + n FROM numbers
            """,
            new { count = PasskeyStore.MaxSignInChallenges, expiresAt = Now.AddMinutes(2) },
            Cancellation
        );

        await Passkeys.AddChallengeAsync("sign-in", "", "state", Now.AddMinutes(5), Cancellation);
        await Passkeys.AddChallengeAsync("after", "staff:ada", "state", Now.AddMinutes(5), Cancellation);

        Assert.Null(await Passkeys.TakeChallengeAsync("flood-1", "", Cancellation));
        Assert.NotNull(await Passkeys.TakeChallengeAsync("flood-2", "", Cancellation));
        Assert.NotNull(await Passkeys.TakeChallengeAsync("sign-in", "", Cancellation));
        Assert.NotNull(await Passkeys.TakeChallengeAsync("before", "staff:ada", Cancellation));
        Assert.NotNull(await Passkeys.TakeChallengeAsync("after", "staff:ada", Cancellation));
    }

    [Theory]
    [InlineData("deactivated and reactivated")]
    [InlineData("demoted")]
    [InlineData("role expired")]
    [InlineData("deleted")]
    public async Task Link_AfterItsIssuerLostAccess_IsRefused(string loss)
    {
        var owner = await JoinAsync("owner");
        var leaver = await JoinAsync("leaver");
        Assert.True(await Accounts.TrySetRolesAsync(leaver.Id, [new("admin", [], Now.AddHours(1))], Cancellation));
        var link = CreateLink() with { IssuedBy = leaver.Id };
        Assert.True(await Links.TryReplaceLinksAsync(owner.Id, link, Cancellation));
        await Links.DeleteSpentLinksAsync(Cancellation);
        Assert.NotNull(await Links.FindByLinkAsync(link.Hash, Cancellation));

        switch (loss)
        {
            case "deactivated and reactivated":
                await Accounts.TryDeactivateAsync(leaver.Id, allowLastAdmin: false, Cancellation);
                await Accounts.ReactivateAsync(leaver.Id, Cancellation);
                break;
            case "demoted":
                await Accounts.TrySetRolesAsync(leaver.Id, [new("auditor", [], ExpiresAt: null)], Cancellation);
                break;
            case "role expired":
                Storage.Clock.Advance(TimeSpan.FromHours(1));
                break;
            default:
                await Deleter.TryDeleteAsync(leaver.Id, Cancellation);
                break;
        }

        var takenOver = owner with { Stamp = StaffAccount.CreateStamp() };
        Assert.Null(await Links.FindByLinkAsync(link.Hash, Cancellation));
        Assert.False(await Passwords.TryUseLinkAsync(takenOver, link.Hash, Cancellation));
    }

    [Fact]
    public async Task Erase_RemovesTheAccountItsCredentialsAndItsNameOnTokens()
    {
        await JoinAsync("bob");
        var ada = await JoinAsync("ada");
        await SignInAsync(ada, "1");
        await Accounts.RecordSignInAsync(ada.Id, Cancellation);
        await Passkeys.TryAddAsync(CreatePasskey(ada), ada.Stamp, Cancellation);
        var tokens = Storage.GetService<TokenStore>();
        var createdBy = $"{ada.Name} ({ada.Id}), kiosk pairing";
        await tokens.InsertAsync(new("t", "Kiosk", ["admin"], [1], Now, null, null, createdBy), Cancellation);
        var handler = new StaffAccountHandler(Accounts, Deleter, Passkeys, Sessions, roles: []);
        Assert.Equal(ada.Id, Assert.Single(await handler.FindAsync(new("muller ADA"), Cancellation)).Id);
        Assert.Equal(ada.Id, Assert.Single(await handler.FindAsync(new("ADA@example.org"), Cancellation)).Id);
        Assert.All((await handler.ExportAsync(ada.Id, Cancellation))!, section => Assert.Single(section.Items));

        Assert.True(await handler.EraseAsync(ada.Id, Cancellation));
        Assert.True(await handler.EraseAsync(ada.Id, Cancellation));

        Assert.Null(await handler.ExportAsync(ada.Id, Cancellation));
        Assert.Empty(await Passkeys.ListAsync(ada.Id, Cancellation));
        Assert.Equal($"({ada.Id})", Assert.Single(await tokens.ListAsync(Cancellation)).CreatedBy);
    }

    [Fact]
    public async Task Retention_SparesActiveAccountsAndOpenInvitations()
    {
        await JoinAsync("active");
        var left = await JoinAsync("left");
        var back = await JoinAsync("back");
        var reinvited = CreateAccount("reinvited");
        await Accounts.TryInviteAsync(CreateAccount("silent"), CreateLink(), Cancellation);
        await Accounts.TryInviteAsync(reinvited, CreateLink(), Cancellation);
        Assert.False(await Accounts.TryInviteAsync(CreateAccount("SILENT"), CreateLink(), Cancellation));
        await Accounts.TryDeactivateAsync(left.Id, allowLastAdmin: false, Cancellation);
        await Accounts.TryDeactivateAsync(back.Id, allowLastAdmin: false, Cancellation);
        await Accounts.ReactivateAsync(back.Id, Cancellation);
        Storage.Clock.Advance(TimeSpan.FromDays(200));
        Assert.True(await Links.TryReplaceLinksAsync(reinvited.Id, CreateLink(), Cancellation));

        await Links.DeleteSpentLinksAsync(Cancellation);
        await Passkeys.DeleteExpiredChallengesAsync(Cancellation);
        await Sessions.DeleteExpiredAsync(Cancellation);
        await Deleter.DeleteDeactivatedAsync(Now.AddDays(-180), Cancellation);
        await Deleter.DeleteUnacceptedAsync(Now.AddDays(-30), Cancellation);

        var kept = await Accounts.ListAsync(new(), Cancellation);
        Assert.Equal(["active Müller", "back Müller", "reinvited Müller"], kept.Items.Select(account => account.Name));
    }

    [Fact]
    public async Task ListAdminAddresses_OmitsThoseWhoCannotSignInAsAdministrators()
    {
        var ada = await JoinAsync("ada");
        var bob = await JoinAsync("bob");
        Assert.True(await Accounts.TryDeactivateAsync(bob.Id, allowLastAdmin: true, Cancellation));
        Assert.True(await Accounts.TryInviteAsync(CreateAccount("invited"), CreateLink(), Cancellation));

        Assert.Equal([ada.Email], await Accounts.ListAdminAddressesAsync(Cancellation));
    }

    private static StaffAccount CreateAccount(string name) =>
        new(
            StaffAccount.CreateId(),
            $"{name}@example.org",
            $"{name} Müller",
            [new("admin", [], ExpiresAt: null)],
            StaffAccount.CreateStamp()
        );

    private StaffLink CreateLink()
    {
        _lastLink++;
        return new StaffLink([_lastLink], Now.AddDays(7));
    }

    private StaffPasskey CreatePasskey(StaffAccount account) =>
        new(PasskeyStore.GetId([1]), account.Id, "Phone", "{}", Now, UsedAt: null);

    private async Task<StaffAccount> JoinAsync(string name)
    {
        var invited = CreateAccount(name);
        var link = CreateLink();
        var active = invited with { PasswordHash = "hash", Stamp = StaffAccount.CreateStamp() };
        Assert.True(await Accounts.TryInviteAsync(invited, link, Cancellation));
        Assert.True(await Passwords.TryUseLinkAsync(active, link.Hash, Cancellation));
        return active;
    }

    private Task SignInAsync(StaffAccount account, string id) =>
        Sessions.InsertAsync(
            new StaffSession(id, account.Id, account.Name, [], Now.AddHours(1), Now.AddHours(1))
            {
                AccountStamp = account.Stamp,
            },
            Encoding.UTF8.GetBytes(id),
            login: null,
            Cancellation
        );
}
