using Actors.Api.Samples;

namespace Actors.Api.Meetings;

/// <summary>A meeting in a simulated room. It needs no BigBlueButton server, and uses none that exists.</summary>
internal sealed class MeetingsSample(IGrainFactory grains) : IModuleSample
{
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
        var outcome = await grains
            .GetMeetingGrain(GetId(samples))
            .CreateAsync(new CreateMeeting(request.ToDefinition(), caller.BaseUrl));
        if (outcome.Status is not MeetingStatus.Done)
        {
            throw new ProblemException(Problem.Conflict);
        }
    }

    public Task RemoveAsync(SampleSet samples) => SampleMeeting.EraseAsync(grains.GetMeetingGrain(GetId(samples)));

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
            language.L("Wait as the guest, then join as the host. The room has no video or sound."),
            [
                new("guest", language.L("Join as guest"), meeting.GetUserUrl(caller.BaseUrl)),
                new("host", language.L("Join as host"), meeting.GetAgentUrl(caller.BaseUrl)),
            ]
        );
    }
}
