namespace Actors.Platform.Tests.Mail;

/// <summary>Tests who still gets an email for staff that was queued before something happened to an account.</summary>
public sealed class StaffRecipientsTests
{
    private const string Role = "permits";

    private readonly FakeTimeProvider _time = new();

    public StaffRecipientsTests()
    {
        Outbox = new(_time);
        Outbox.StaffKinds.Add(new("report-", Role));
    }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private TestOutbox Outbox { get; }

    [Theory]
    [InlineData("nothing", true)]
    [InlineData("deactivated", false)]
    [InlineData("reactivated", true)]
    [InlineData("deleted", false)]
    [InlineData("deleted by retention", false)]
    [InlineData("deleted and invited again", true)]
    [InlineData("role removed", false)]
    [InlineData("role expired", false)]
    [InlineData("role given back", true)]
    [InlineData("promoted", true)]
    public async Task Report_ForAColleague_IsSentOnlyWhileSheHasHerAccountAndRole(string change, bool isSent)
    {
        var id = await AddAccountAsync("Ada@example.org", Role);
        await QueueAsync(new("report-1", [new("ada@example.org"), new("mayor@example.org")], "Figures", "Text"));

        await ApplyAsync(id, change);
        await SendAsync();

        Assert.Equal(isSent ? MailState.Sent : null, await FindStateAsync("report-1>ada@example.org"));
        Assert.Equal(MailState.Sent, await FindStateAsync("report-1>mayor@example.org"));
    }

    [Fact]
    public async Task Report_ForPeopleWhoNeverHadTheRoleOrNeverJoined_IsSent()
    {
        await AddAccountAsync("head@example.org", "auditor");
        await ApplyAsync(await AddAccountAsync("team@example.org", Role, passwordHash: null), "deleted");
        await QueueAsync(new("report-1", [new("head@example.org"), new("team@example.org")], "Figures", "Text"));

        await SendAsync();

        Assert.Equal(MailState.Sent, await FindStateAsync("report-1>head@example.org"));
        Assert.Equal(MailState.Sent, await FindStateAsync("report-1>team@example.org"));
    }

    [Fact]
    public async Task Emails_ForAFormerColleagueAsAMemberOfThePublic_AreSent()
    {
        await ApplyAsync(await AddAccountAsync("ada@example.org", Role), "deactivated");
        await ApplyAsync(await AddAccountAsync("bob@münchen.example", Role), "deactivated");
        await QueueAsync(new("ticket-1", [new("ada@example.org")], "Ticket", "Text"));
        await QueueAsync(
            new("report-1", [new("ada@example.org")], "Your permit", "Text")
            {
                Cc = [new("bob@münchen.example")],
                PublicRecipient = "ada@example.org",
            }
        );

        await SendAsync();

        Assert.Equal(MailState.Sent, await FindStateAsync("ticket-1>ada@example.org"));
        Assert.Equal(MailState.Sent, await FindStateAsync("report-1>ada@example.org"));
        Assert.Null(await FindStateAsync("report-1>bob@xn--mnchen-3ya.example"));
    }

    private async Task ApplyAsync(string id, string change)
    {
        var accounts = Outbox.Accounts;
        if (change.StartsWith("de", StringComparison.Ordinal) || change is "reactivated")
        {
            Assert.True(await accounts.TryDeactivateAsync(id, allowLastAdmin: true, Cancellation));
        }

        await (
            change switch
            {
                "reactivated" => accounts.ReactivateAsync(id, Cancellation),
                "deleted" or "deleted and invited again" => Outbox.AccountDeleter.TryDeleteAsync(id, Cancellation),
                "deleted by retention" => Outbox.AccountDeleter.DeleteDeactivatedAsync(
                    DateTimeOffset.MaxValue,
                    Cancellation
                ),
                "role removed" or "role given back" => accounts.TrySetRolesAsync(id, [new("desk", [])], Cancellation),
                "role expired" => accounts.TrySetRolesAsync(id, [new(Role, [], _time.GetUtcNow())], Cancellation),
                "promoted" => accounts.TrySetRolesAsync(id, [new(StaffAccount.AdminRole, [])], Cancellation),
                _ => Task.CompletedTask,
            }
        );
        if (change is "role given back")
        {
            await accounts.TrySetRolesAsync(id, [new(Role, [])], Cancellation);
        }
        else if (change is "deleted and invited again")
        {
            await AddAccountAsync("ada@example.org", Role);
        }
    }

    private async Task<string> AddAccountAsync(string email, string role, string? passwordHash = "hash")
    {
        var account = new StaffAccount(StaffAccount.CreateId(), email, "Name", [new(role, [])], "stamp")
        {
            PasswordHash = passwordHash,
        };
        var link = new StaffLink(Guid.NewGuid().ToByteArray(), _time.GetUtcNow());
        Assert.True(await Outbox.Accounts.TryInviteAsync(account, link, Cancellation));
        return account.Id;
    }

    private ValueTask QueueAsync(OutgoingMail mail) => Outbox.Queue.EnqueueAsync(mail, Cancellation);

    private async Task SendAsync()
    {
        await using var server = await MailServer.StartAsync();
        await Outbox.SendDueAsync(
            new MailOptions
            {
                Host = "127.0.0.1",
                Port = server.Port,
                Security = MailSecurity.None,
                From = "desk@example.org",
            }
        );
    }

    private async Task<MailState?> FindStateAsync(string row) =>
        (await Outbox.Store.ReadAsync(row, Cancellation))?.State;
}
