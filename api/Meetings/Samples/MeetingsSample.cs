using Actors.Api.Samples;

namespace Actors.Api.Meetings;

/// <summary>Meetings in a simulated room. They need no BigBlueButton server, and use none that exists.</summary>
internal sealed class MeetingsSample(IGrainFactory grains, MeetingList list, PublicOptions organisation) : IModuleSample
{
    /// <summary>Two appointments to hand over, and one that shows the warning about a missing host.</summary>
    private static readonly (int Hour, string Guest, string? Host)[] s_appointments =
    [
        (9, "Marie Dupont", "Sofia Rossi"),
        (10, "Omar Haddad", "Sofia Rossi"),
        (11, "Lena Novak", null),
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

        var tomorrow = organisation.Zone.ToLocalTime(samples.CreatedAt).Date.AddDays(1);
        foreach (var (hour, guest, host) in s_appointments)
        {
            var start = organisation.Zone.ToInstant(tomorrow.AddHours(hour));
            var appointment = new CreateMeetingRequest(
                GetSlug(samples),
                $"sample-{hour}",
                language.L("Housing advice"),
                start,
                30,
                WaitForAgent: true
            );
            var meeting = await CreateAsync(caller, GetAppointmentId(samples, hour), appointment);
            await AddLinkAsync(meeting, new("guest", guest));
            if (host is not null)
            {
                await AddLinkAsync(meeting, new("host", host, Role: "agent"));
            }
        }

        Task AddLinkAsync(IMeetingGrain meeting, CreateLinkRequest link) =>
            meeting.AddLinkAsync(new(link.ToDefinition(language), Invites: false, caller.BaseUrl));
    }

    public async Task RemoveAsync(SampleSet samples)
    {
        // An interrupted creation can leave a meeting that is not listed.
        var derived = s_appointments.Select(item => GetAppointmentId(samples, item.Hour)).Append(GetId(samples));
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
            ],
            Slug: GetSlug(samples)
        );
    }

    private static Guid GetAppointmentId(SampleSet samples, int hour) => samples.DeriveUuid($"appointment {hour}");

    private async Task<IMeetingGrain> CreateAsync(Caller caller, Guid id, CreateMeetingRequest request)
    {
        var meeting = grains.GetMeetingGrain(id);
        var outcome = await meeting.CreateAsync(new CreateMeeting(request.ToDefinition(), caller.BaseUrl));

        // A repeated request has other times if the organisation's time zone has changed since.
        var exists = outcome.Status is MeetingStatus.Done || await meeting.GetAsync() is not null;
        return exists ? meeting : throw new ProblemException(Problem.Conflict);
    }
}
