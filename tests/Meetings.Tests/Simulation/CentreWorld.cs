using Actors.ApiKit.Simulation;

namespace Actors.Meetings.Tests.Simulation;

/// <summary>A staff account as the administrator has left it.</summary>
internal sealed record Colleague(string Id, DateTimeOffset RoleEndsAt, DateTimeOffset? DeactivatedAt = null);

/// <summary>Two meetings, three guests, three hosts, a portal and BigBlueButton.</summary>
internal sealed class CentreWorld(AdviceCentre setup) : World(setup.FirstStart.AddMinutes(-25))
{
    /// <summary>How long before the start a guest is reminded.</summary>
    public static readonly TimeSpan ReminderLead = TimeSpan.FromMinutes(15);

    /// <summary>Pending deletions of recordings are tried every 15 minutes.</summary>
    public static readonly TimeSpan DeletionDelay = TimeSpan.FromMinutes(17);

    /// <summary>A day of retention, and a day until the next daily check.</summary>
    public static readonly TimeSpan RetentionDelay = TimeSpan.FromHours(49);

    private Backup? _backup;

    public AdviceCentre Setup => setup;

    public VideoServers Servers { get; } = new();

    public Dictionary<Topic, Booking> Bookings { get; private set; } = [];

    public List<HeldLink> Links { get; } = [];

    public Dictionary<Person, Colleague> Team { get; } = [];

    /// <summary>The console's list after the last step.</summary>
    public IReadOnlyList<Appointment> Appointments { get; set; } = [];

    /// <summary>The meetings about which a step has given a reason to send emails.</summary>
    public HashSet<Topic> Announced { get; } = [];

    /// <summary>How many emails have been checked.</summary>
    public int ReadEmails { get; set; }

    /// <summary>Whether a restore has brought back emails that were queued at the time of the backup.</summary>
    public bool HasRestoredQueue { get; set; }

    public DateTimeOffset? RestoredAt { get; private set; }

    public override bool IsPartnerFailing => Servers.IsFailing;

    public override IEnumerable<DateTimeOffset> Boundaries =>
        Bookings
            .Values.SelectMany(GetBoundaries)
            .Concat(Team.Values.Select(colleague => colleague.RoleEndsAt).Where(end => end < DateTimeOffset.MaxValue));

    /// <remarks>A call up to twelve hours after a meeting can still be that meeting.</remarks>
    public override IEnumerable<DateOnly> UnfinishedDays =>
        from booking in Bookings.Values
        where booking.Exists && Now < booking.End.AddHours(12)
        select GetDay(booking.Start);

    /// <summary>Reads an answer of either API. Passerelle's protocol refuses with status 200.</summary>
    public static Outcome GetOutcome(Reply reply) =>
        reply.Status is HttpStatusCode.OK && reply.Json.Number("err") == 1 ? Outcome.Refused : reply.Outcome;

    /// <summary>Requires the product to accept exactly the allowed requests, unless BigBlueButton fails.</summary>
    public static Outcome Require(Reply reply, bool isAllowed)
    {
        var outcome = GetOutcome(reply);
        Invariant.Holds("a valid request succeeds", !isAllowed || outcome is not Outcome.Refused, $"{reply}");
        Invariant.Holds("an invalid request is refused", isAllowed || outcome is not Outcome.Done, $"{reply}");
        return outcome;
    }

    public IEnumerable<HeldLink> GetActiveLinks(Topic topic) =>
        Links.Where(link => link.Topic == topic && link.IsActive);

    public IEnumerable<HeldLink> GetActiveLinks(Topic topic, Person person) =>
        GetActiveLinks(topic).Where(link => link.Person == person);

    public bool CanHost(Person person) =>
        Team.TryGetValue(person, out var colleague) && colleague.DeactivatedAt is null && colleague.RoleEndsAt > Now;

    /// <summary>Adds a new meeting. If a restore has lost one with the same ID, its recordings may remain.</summary>
    public void AddBooking(Booking booking)
    {
        booking.DeletableRecordings = RestoredAt is null ? 0 : int.MaxValue;
        booking.MayBeHeld = RestoredAt is not null;
        Bookings.Add(booking.Topic, booking);
    }

    public void Close(Booking booking, BookingState state, bool cancelsInvitations)
    {
        booking.State = state;
        booking.EndedAt = Now;
        Announced.Add(booking.Topic);
        foreach (var link in GetActiveLinks(booking.Topic).Where(_ => cancelsInvitations))
        {
            link.End(Ending.Revoked, Now, isAnnounced: true);
        }
    }

    /// <summary>Returns when a meeting's period of retention begins.</summary>
    public DateTimeOffset GetRetentionStart(Booking booking) =>
        booking.EndedAt ?? new[] { booking.UsedAt, booking.Start.AddMinutes(setup.LimitsJoining ? 60 : 0) }.Max();

    public override async Task<Dictionary<string, string>> CheckAsync(Step? step, Outcome outcome)
    {
        foreach (
            var link in Links.Where(link => link is { IsActive: true, EndsWithRole: true } && !CanHost(link.Person))
        )
        {
            link.EndWithAccess(Team[link.Person].RoleEndsAt, Now);
        }

        var facts = new Dictionary<string, string>(StringComparer.Ordinal);
        await new MeetingInvariants(this, facts).CheckAsync();
        await new AdmissionInvariants(this, facts).CheckAsync();
        await new ConferenceInvariants(this, facts).CheckAsync();
        await new OutcomeInvariants(this).CheckAsync(step);
        await new FollowUpInvariants(this, facts).CheckAsync();
        await new MessageInvariants(this, facts).CheckAsync(wereDelayed: step is StartMailServer);
        if (step is ErasePerson erasure)
        {
            var found = (
                await Staff.PostAsync("/api/privacy/search", new { term = erasure.Person.GetName() })
            ).Required();
            var isFound = found.Json.Items("groups").Exists(group => group.Items("records").Count > 0);
            Invariant.Holds("withdrawals: a search finds nothing of an erased person", !isFound, $"{found}");
        }

        return facts;
    }

    /// <remarks>
    /// The first question after an activation only starts a poll of BigBlueButton. An open lobby page keeps asking, and
    /// so does this, so that the views are read after the poll and not during it.
    /// </remarks>
    public override async Task SettleAsync()
    {
        await AskForPresenceAsync();
        await base.SettleAsync();
        await AskForPresenceAsync();
    }

    public override void OnBackedUp() =>
        _backup = new(
            [.. Bookings.Values.Select(booking => booking with { })],
            Links.ToDictionary(link => link, link => link.Url),
            new(Team),
            [.. Links.Where(link => link.Answer.IsDeclined)],
            HasQueuedEmails: Mail.IsDown
        );

    /// <remarks>Follows "What stays withdrawn" in <c>docs/reference/backups.md</c>.</remarks>
    public override void OnRestored()
    {
        // "Changes after the backup are lost", and so is a conference's move to another server of the pool.
        foreach (var server in Servers.All.Where(_ => setup.HasPool))
        {
            server.LoseConferences();
        }

        RestoredAt = Now;
        HasRestoredQueue = _backup!.HasQueuedEmails;
        foreach (var then in _backup.Bookings.Where(then => then.Moves != Bookings[then.Topic].Moves))
        {
            // An answer is kept only if it is about the start that the backup has.
            foreach (var link in GetActiveLinks(then.Topic))
            {
                link.Answer.IsDeclined = _backup.Declined.Contains(link);
            }
        }

        Bookings = _backup.Bookings.ToDictionary(booking => booking.Topic, Restore);
        foreach (var link in Links)
        {
            link.IsAnnounced = false;
            if (_backup.Urls.TryGetValue(link, out var url))
            {
                link.IsSpent |= url != link.Url;
            }
            else
            {
                link.End(Ending.Lost, Now);
            }
        }

        foreach (var (person, then) in _backup.Team)
        {
            var roleEndsAt = new[] { then.RoleEndsAt, Team[person].RoleEndsAt }.Min();
            Team[person] = new(then.Id, roleEndsAt, then.DeactivatedAt ?? Team[person].DeactivatedAt);
        }
    }

    /// <remarks>After a restore, jobs repeat the erasures and rewrite the list within a minute.</remarks>
    public override Task OnRestartedAsync() =>
        RestoredAt >= StepBeganAt ? PassTimeAsync(Now + Margin) : Task.CompletedTask;

    protected override async Task<string[]> StartPartnersAsync() =>
        [.. await Servers.StartAsync(setup, this), "--Limits:Misses=100000"];

    protected override async Task StopPartnersAsync() => await Servers.DisposeAsync();

    /// <remarks>A request gives up after its first failed call, because each retry would take real time.</remarks>
    protected override void ConfigureServices(IServiceCollection services) =>
        services.GetSettings<MeetingOptions>().RetryTimeout = TimeSpan.FromMilliseconds(100);

    protected override async Task PopulateAsync()
    {
        if (setup.Retention is not Retention.KeepsAll)
        {
            var rule =
                setup.Retention is Retention.ShortMeetings ? MeetingRetention.Meetings : MeetingRetention.Recordings;
            var days = new JsonObject { [rule.Name] = 1 };
            (await Staff.PutAsync("/api/privacy/retention", new { days })).Required();
        }

        foreach (var person in Enum.GetValues<Person>().Where(People.IsStaff))
        {
            RoleAssignment[] roles = [new(MeetingHost.StaffRole, [])];
            var account = new StaffAccount(
                StaffAccount.CreateId(),
                person.GetEmail()!,
                person.GetName(),
                roles,
                "stamp"
            )
            {
                PasswordHash = "x",
            };
            await Get<StaffAccountStore>()
                .TryInviteAsync(account, new(Guid.NewGuid().ToByteArray(), Now), Cancellation);
            Team[person] = new(account.Id, DateTimeOffset.MaxValue);
        }

        Step[] steps =
        [
            new Create(Topic.Housing, ViaPasserelle: false),
            new Invite(Topic.Housing, Person.Ada, ViaPasserelle: false, Delivery.ByEmail),
            new Invite(Topic.Housing, Person.Hugo, ViaPasserelle: false, Delivery.ByEmail),
        ];
        foreach (var step in steps)
        {
            await step.RunAsync(this);
        }
    }

    private IEnumerable<DateTimeOffset> GetBoundaries(Booking booking)
    {
        if (booking.IsOpen)
        {
            if (setup.FollowsUp)
            {
                yield return booking.Start.AddDays(-1);
            }

            yield return booking.Start - ReminderLead;
            yield return booking.Start;
            yield return booking.End;
            yield return booking.Start.AddHours(1);
        }

        if (booking.DoomedRecordings > 0)
        {
            yield return booking.QuietSince + DeletionDelay;
        }

        if (booking.Exists && setup.Retention is not Retention.KeepsAll)
        {
            yield return GetRetentionStart(booking).AddDays(1);
            yield return GetRetentionStart(booking) + RetentionDelay;
        }
    }

    private Booking Restore(Booking then)
    {
        var now = Bookings[then.Topic];
        return then with
        {
            State = now.State is BookingState.Expired ? then.State : now.State,
            EndedAt = now.State is BookingState.Expired ? then.EndedAt : now.EndedAt,
            IsInvitationOnly = then.IsInvitationOnly || now.IsInvitationOnly,
            HostUrl = now.HostUrl,
            FormerHostUrls = now.FormerHostUrls,
            MayBeHeld = true,
            Attendees = now.Attendees,
            DeletableRecordings = int.MaxValue,
            DoomedRecordings = 0,
            Recordings = [],
            QuietSince = Now,
        };
    }

    private async Task AskForPresenceAsync()
    {
        await Clock.RunDueWorkAsync();
        var grains = Get<IGrainFactory>();
        foreach (var name in Servers.Names)
        {
            await grains.GetBbbServerGrain(name).GetAttendeesAsync(Guid.Empty);
        }

        await Clock.RunDueWorkAsync();
        foreach (var booking in Bookings.Values)
        {
            await grains.GetMeetingGrain(Guid.Parse(booking.Id)).GetPresenceAsync();
        }

        await Clock.RunDueWorkAsync();
    }

    private sealed record Backup(
        List<Booking> Bookings,
        Dictionary<HeldLink, string> Urls,
        Dictionary<Person, Colleague> Team,
        List<HeldLink> Declined,
        bool HasQueuedEmails
    );
}
