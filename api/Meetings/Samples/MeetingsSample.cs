using Actors.Api.Samples;

namespace Actors.Api.Meetings;

/// <summary>Meetings in a simulated room. They need no BigBlueButton server, and use none that exists.</summary>
internal sealed class MeetingsSample(IGrainFactory grains, MeetingList list, PublicOptions organisation) : IModuleSample
{
    private const string Guest = "guest";
    private const string Host = "host";
    private const string HostName = "Sofia Rossi";

    /// <summary>Two appointments to hand over, and one that shows the warning about a missing host.</summary>
    private static readonly (int Hour, string Guest, string? Host)[] s_appointments =
    [
        (9, "Marie Dupont", HostName),
        (10, "Omar Haddad", HostName),
        (11, "Lena Novak", null),
    ];

    /// <summary>Appointments that are over.</summary>
    private static readonly (int DaysAgo, int Hour, string Guest, SampleVisit[] Visits)[] s_pastAppointments =
    [
        (1, 14, "Nadia Benali", [new(Guest, -4, 1, 26), new(Host, 1, 1, 27)]),
        (1, 11, "Paul Girard", [new(Guest, -6, Admitted: null, 22)]),
        (1, 9, "Yuki Tanaka", [new(Guest, 2, 2, 29), new(Host, -1, -1, 29)]),
        (2, 15, "Hugo Lambert", [new(Host, 0, 0, 15)]),
        (2, 10, "Fatou Diallo", [new(Guest, -8, 3, 21), new(Host, 3, 3, 22)]),
        (3, 14, "Elena Petrova", [new(Guest, -5, Admitted: null, 9), new(Host, 14, 14, 25)]),
        (3, 9, "Tomás Silva", [new(Guest, -2, 0, 28), new(Host, 0, 0, 28)]),
    ];

    public ProductModule Product => MeetingsGrainModule.Product;

    /// <summary>Returns the meeting's slug, which is also the name of its simulated server.</summary>
    public static string GetSlug(SampleSet samples) => samples.DeriveId("meeting server");

    public static Guid GetId(SampleSet samples) => samples.DeriveUuid("meeting");

    public async Task AddAsync(Caller caller, SampleSet samples)
    {
        var language = samples.GetLanguage();

        // The lobby ends a meeting after its duration, or on the next day if it has no closing time.
        var request = new CreateMeetingRequest(
            GetSlug(samples),
            IdempotentId: "sample",
            language.L("Sample meeting"),
            samples.CreatedAt,
            Prepare: [language.L("An identity card")],
            NotAfter: samples.CreatedAt.AddYears(10),
            WaitForAgent: true
        );
        await CreateAsync(caller, GetId(samples), request);

        var today = organisation.Zone.ToLocalTime(samples.CreatedAt).Date;
        foreach (var (hour, guest, host) in s_appointments)
        {
            await AddAppointmentAsync($"{hour}", today.AddDays(1).AddHours(hour), guest, host);
        }

        foreach (var (daysAgo, hour, guest, visits) in s_pastAppointments)
        {
            var meeting = await AddAppointmentAsync(
                $"{daysAgo}-{hour}",
                today.AddDays(-daysAgo).AddHours(hour),
                guest,
                HostName
            );
            await meeting.StageSampleAsync([.. visits]);
        }

        async Task<IMeetingGrain> AddAppointmentAsync(string key, DateTime start, string guest, string? host)
        {
            var appointment = new CreateMeetingRequest(
                GetSlug(samples),
                $"sample-{key}",
                language.L("Housing advice (sample)"),
                organisation.Zone.ToInstant(start),
                30,
                WaitForAgent: true
            );
            var meeting = await CreateAsync(caller, GetAppointmentId(samples, key), appointment);
            await AddLinkAsync(meeting, new(Guest, guest));
            if (host is not null)
            {
                await AddLinkAsync(meeting, new(Host, host, Role: "agent"));
            }

            return meeting;
        }

        Task AddLinkAsync(IMeetingGrain meeting, CreateLinkRequest link) =>
            meeting.AddLinkAsync(new(link.ToDefinition(language), Invites: false, caller.BaseUrl));
    }

    public async Task RemoveAsync(SampleSet samples)
    {
        // An interrupted creation can leave a meeting that is not listed.
        var derived = s_appointments
            .Select(item => $"{item.Hour}")
            .Concat(s_pastAppointments.Select(item => $"{item.DaysAgo}-{item.Hour}"))
            .Select(key => GetAppointmentId(samples, key))
            .Append(GetId(samples));
        foreach (var id in derived.Union(await list.ListIdsAsync(GetSlug(samples), CancellationToken.None)))
        {
            await SampleMeeting.EraseAsync(grains.GetMeetingGrain(id));
        }
    }

    public async Task<SampleGuide?> DescribeAsync(
        Caller caller,
        SampleSet samples,
        Language language,
        CancellationToken cancellationToken
    )
    {
        if (await grains.GetMeetingGrain(GetId(samples)).GetAsync() is not { } meeting)
        {
            return null;
        }

        return new SampleGuide(
            Product.Name,
            language.L(
                "Wait as the guest, then join as the host. The room has no video or sound. "
                    + "Programs can create meetings on the simulated server {slug}.",
                GetSlug(samples)
            ),
            [
                new("guest", language.L("Join as guest"), meeting.GetUserUrl(caller.BaseUrl)),
                new("host", language.L("Join as host"), meeting.GetAgentUrl(caller.BaseUrl)),
                new("outcomes", language.L("View past meetings"), $"{caller.BaseUrl}/console/meetings?show=past"),
            ],
            Slug: GetSlug(samples)
        );
    }

    private static Guid GetAppointmentId(SampleSet samples, string key) => samples.DeriveUuid($"appointment {key}");

    private async Task<IMeetingGrain> CreateAsync(Caller caller, Guid id, CreateMeetingRequest request)
    {
        var meeting = grains.GetMeetingGrain(id);
        var outcome = await meeting.CreateAsync(new CreateMeeting(request.ToDefinition(), caller.BaseUrl));

        // A repeated request has other times if the organisation's time zone has changed since.
        var exists = outcome.Status is MeetingStatus.Done || await meeting.GetAsync() is not null;
        return exists ? meeting : throw new ProblemException(Problem.Conflict);
    }
}
