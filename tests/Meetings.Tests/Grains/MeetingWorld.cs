using Actors.Privacy;

namespace Actors.Meetings.Tests.Grains;

/// <summary>A test cluster with one meeting and a fake clock.</summary>
internal sealed class MeetingWorld : IAsyncDisposable
{
    public const string BbbServerName = "visio";

    /// <summary>
    /// The BigBlueButton poll interval. The value is deliberately unusual, because tests recognize the poll timer by
    /// its due time.
    /// </summary>
    public static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(2_903);

    private const string PublicOrigin = "https://counter.example.org";

    private readonly List<string> _accountIds = [];

    private MeetingWorld(GrainCluster cluster, ScriptedBbb bbb, MailQueueFaults mails, GrainStateFaults states)
    {
        Cluster = cluster;
        Bbb = bbb;
        MailFaults = mails;
        StateFaults = states;
        var paris = TimeZones.Find("Europe/Paris");
        Start = paris.ToInstant(paris.ToLocalTime(Now).Date.AddDays(2).AddHours(10));
    }

    public GrainCluster Cluster { get; }

    public ScriptedBbb Bbb { get; }

    public MailQueueFaults MailFaults { get; }

    public GrainStateFaults StateFaults { get; }

    public Guid MeetingId { get; } = Guid.NewGuid();

    /// <summary>When the meeting starts: at 10:00 in Paris, two days after it was created.</summary>
    public DateTimeOffset Start { get; }

    public DateTimeOffset Now => Cluster.Clock.GetUtcNow();

    public IMeetingGrain Meeting => Cluster.Grains.GetMeetingGrain(MeetingId);

    private bool OwnsCluster { get; init; }

    /// <summary>Starts a cluster for one test. Most tests can use <see cref="SharedCluster"/> instead.</summary>
    public static async Task<MeetingWorld> StartAsync(int? keepForDays = null, int maxLinks = 200)
    {
        var (bbb, mails, states) = (new ScriptedBbb(), new MailQueueFaults(), new GrainStateFaults());
        var cluster = await GrainCluster.StartAsync(options =>
            options.ConfigureServices = services =>
            {
                new MeetingsGrainModule().AddServices(services);
                services.AddSingleton(
                    Options.Create(
                        new MeetingOptions
                        {
                            Servers = new Dictionary<string, BbbServerOptions>(StringComparer.Ordinal)
                            {
                                [BbbServerName] = new()
                                {
                                    Url = new Uri("https://bbb.example.org/bigbluebutton/"),
                                    Secret = "s",
                                },
                            },
                            PollInterval = PollInterval,
                            MaxLinks = maxLinks,
                        }
                    )
                );
                services.AddSingleton<IBbbApi>(bbb);
                services.AddSingleton<IPushSender>(new AcceptingPushSender());
                services.AddSingleton(new MailOptions { From = "counter@example.org" });
                services.AddMail(sendsMail: false);
                mails.Install(services);
                states.Install(services);
            }
        );
        var periods = new Dictionary<string, int?> { [MeetingRetention.Meetings.Name] = keepForDays };
        await cluster
            .Services.GetRequiredService<RetentionStore>()
            .SavePeriodsAsync(periods, TestContext.Current.CancellationToken);
        var world = new MeetingWorld(cluster, bbb, mails, states) { OwnsCluster = true };
        await world.CreateMeetingAsync();
        return world;
    }

    /// <summary>Creates a meeting in the cluster of another world.</summary>
    public static async Task<MeetingWorld> CreateBesideAsync(MeetingWorld owner)
    {
        // The server's grain may remember the outage of an earlier test.
        await owner.Cluster.Grains.GetBbbServerGrain(BbbServerName).ForcePollAsync();
        var world = new MeetingWorld(owner.Cluster, owner.Bbb, owner.MailFaults, owner.StateFaults);
        await world.CreateMeetingAsync();
        return world;
    }

    public async Task CreateMeetingAsync() =>
        Assert.Equal(
            MeetingStatus.Done,
            (
                await Meeting.CreateAsync(
                    new CreateMeeting(
                        new MeetingDefinition(
                            BbbServerName,
                            "form-1",
                            "RDV",
                            [],
                            [],
                            [],
                            UserFullName: null,
                            AgentFullName: null,
                            $$"""{"start":"{{Start.UtcDateTime:s}}Z"}""",
                            NotBefore: null,
                            NotAfter: null
                        ),
                        PublicOrigin
                    )
                )
            ).Status
        );

    /// <summary>Creates an active staff account whose address is the name at example.org, and returns its ID.</summary>
    public async Task<string> CreateAccountAsync(string name, string role = MeetingHost.StaffRole)
    {
        var accounts = Cluster.Services.GetRequiredService<StaffAccountStore>();
        var email = $"{name.ToLowerInvariant()}@example.org";
        var account = new StaffAccount(StaffAccount.CreateId(), email, name, [new(role, [])], "stamp")
        {
            PasswordHash = "x",
        };
        await accounts.TryInviteAsync(
            account,
            new(Guid.NewGuid().ToByteArray(), Now),
            TestContext.Current.CancellationToken
        );
        _accountIds.Add(account.Id);
        return account.Id;
    }

    /// <summary>Replaces the roles of a staff account with a JSON array.</summary>
    public async Task SetRolesAsync(string id, string roles) =>
        await Cluster
            .Services.GetRequiredService<Tables>()
            .WriteAsync(
                "UPDATE staff_account SET roles = @roles WHERE id = @id",
                new { id, roles },
                TestContext.Current.CancellationToken
            );

    public static LinkDefinition CreateLinkContent(
        bool single = false,
        DateTimeOffset? opens = null,
        DateTimeOffset? closes = null,
        string? email = null
    ) => new("marie", MeetingRole.User, "Marie", email, User: null, single, opens, closes, "fr");

    public async Task<LinkInfo> AddLinkAsync(LinkDefinition link, bool invites = false)
    {
        var outcome = await Meeting.AddLinkAsync(new AddLink(link, invites, PublicOrigin));
        Assert.Equal(LinkStatus.Done, outcome.Status);
        return outcome.Link!;
    }

    public async Task<LinkInfo> ResendInvitationAsync() =>
        (await Meeting.SendInvitationAsync("marie", PublicOrigin)).Link!;

    /// <summary>
    /// Joins the meeting through a personal link. By default, also gives the confirmation that a single-use link needs.
    /// </summary>
    public async Task<JoinOutcome> JoinAsync(LinkInfo link, string visitor = "a", bool confirms = true) =>
        (await Meeting.JoinByLinkAsync(new JoinByLink(link.Key, visitor, confirms))).Outcome;

    public async Task<LinkInfo> GetOnlyLinkAsync() => Assert.Single((await Meeting.GetLinksAsync())!.Value);

    public void Advance(TimeSpan time) => Cluster.Clock.Advance(time);

    /// <summary>Advances the clock by whole days in one jump, skipping the timer ticks in between.</summary>
    public void AdvanceDays(int days) => Cluster.Clock.Advance(TimeSpan.FromDays(days));

    public void AdvanceSeconds(double seconds) => Advance(TimeSpan.FromSeconds(seconds));

    /// <summary>Advances the clock until a task completes.</summary>
    public async Task<T> AdvanceUntilCompletedAsync<T>(Task<T> task)
    {
        await Cluster.AdvanceUntilAsync(
            () => Task.FromResult(task.IsCompleted),
            TimeSpan.FromMilliseconds(100),
            TestContext.Current.CancellationToken
        );
        return await task;
    }

    /// <summary>Dequeues the pending mails and returns the iCalendar method and sequence number of each.</summary>
    public async Task<ImmutableArray<string>> DequeueInvitationMailsAsync()
    {
        var store = Cluster.Services.GetRequiredService<MailStore>();
        var mails = await store.ClaimDueAsync(Now, Now.AddYears(1), 100, TestContext.Current.CancellationToken);
        foreach (var mail in mails)
        {
            await store.MarkSentAsync(mail.Id, TestContext.Current.CancellationToken);
        }

        return
        [
            .. mails
                .Select(mail => JsonNode.Parse(mail.Payload)!["Mail"]!["Calendar"]!)
                .Select(calendar => $"{calendar["Method"]} {GetCalendarValue((string)calendar["Text"]!, "SEQUENCE:")}"),
        ];
    }

    /// <summary>Waits until a mail is queued.</summary>
    public Task WaitForQueuedMailAsync() =>
        WaitUntilAsync(async () =>
            await Cluster
                .Services.GetRequiredService<MailStore>()
                .GetNextDueTimeAsync(TestContext.Current.CancellationToken)
                is not null
        );

    /// <summary>Deletes sent mails from the queue, so that a mail with the same ID can be queued again.</summary>
    public async Task DeleteSentMailsAsync() =>
        await Cluster
            .Services.GetRequiredService<MailStore>()
            .DeleteFinishedAsync(DateTimeOffset.MaxValue, 100, TestContext.Current.CancellationToken);

    public static Task WaitUntilAsync(Func<Task<bool>> condition) =>
        Poll.UntilAsync(condition, TestContext.Current.CancellationToken);

    /// <summary>Removes the faults, meeting, accounts and mails that could reach a later test.</summary>
    public async Task CleanUpAsync()
    {
        Bbb.IsUnavailable = false;
        Bbb.CreateCallBlocker?.TrySetResult();
        Bbb.CreateCallBlocker = null;
        MailFaults.ShouldFailEnqueue = false;
        MailFaults.ShouldFailAfterStoring = false;
        StateFaults.StateNameToFail = null;
        StateFaults.StateNameToFailAfterWrite = null;

        if (await Meeting.GetAsync() is { } meeting)
        {
            await Meeting.EraseAsync(MeetingRecord.GetId(MeetingId, MeetingRecord.NoLink, meeting.Created));
        }

        var accounts = Cluster.Services.GetRequiredService<StaffAccountStore>();
        var deleter = Cluster.Services.GetRequiredService<StaffAccountDeleter>();
        foreach (var id in _accountIds)
        {
            // The last administrator cannot be deleted while active.
            await accounts.TryDeactivateAsync(id, allowLastAdmin: true, CancellationToken.None);
            Assert.True(await deleter.TryDeleteAsync(id, CancellationToken.None));
        }

        await Cluster
            .Services.GetRequiredService<Tables>()
            .WriteAsync("DELETE FROM mail", parameters: null, CancellationToken.None);
    }

    public ValueTask DisposeAsync() => OwnsCluster ? Cluster.DisposeAsync() : new(CleanUpAsync());

    private static string GetCalendarValue(string calendar, string name) =>
        calendar.Split("\r\n").Single(line => line.StartsWith(name, StringComparison.Ordinal))[name.Length..];
}
