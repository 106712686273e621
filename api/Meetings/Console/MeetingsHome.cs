using Actors.Api.Meetings;
using Actors.Api.StaffConsole.Home;

namespace Actors.Api.StaffConsole.Meetings;

/// <summary>Reads today's meetings and the servers' status for the home page.</summary>
internal sealed class MeetingsHome(
    MeetingStaffService meetings,
    MeetingList meetingList,
    AppointmentStore appointments,
    BbbServerService servers,
    BbbServerProvider serverProvider,
    PublicOptions publicOptions,
    TimeProvider time
) : IHomeContributor
{
    private const int MaxMeetings = 50;

    public ProductModule Product => MeetingsGrainModule.Product;

    public async Task<SetupStep?> FindSetupStepAsync(CancellationToken cancellationToken)
    {
        var known = await serverProvider.ReadAsync(cancellationToken);
        return new SetupStep(
            Translatable("Connect a BigBlueButton server"),
            Translatable("Your video meetings take place on it."),
            TranslatableIn("set-up step", "Connect"),
            "/console/meetings/servers",
            IsDone: known.All.Count > 0,
            IsOptional: true
        );
    }

    public async Task<IHomeSummary?> LoadAsync(Caller caller, CancellationToken cancellationToken)
    {
        if (!caller.HasScope(MeetingScopes.Manage))
        {
            return null;
        }

        var listed = await servers.ListAsync(caller, new(Limit: 1_000), cancellationToken);
        return new MeetingsToday(await ListMeetingsAsync(caller, cancellationToken), listed.Items)
        {
            WithoutHost = await CountWithoutHostAsync(cancellationToken),
        };
    }

    private async Task<int> CountWithoutHostAsync(CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var coming = await appointments.ListOpenAsync(hostKeys: null, new(now, now.AddDays(7)), cancellationToken);
        return coming.Count(row => row.NeedsHost(now) && !SampleIds.IsSample(row.Meeting.Slug));
    }

    private async Task<IReadOnlyList<Appointment>> ListMeetingsAsync(Caller caller, CancellationToken cancellationToken)
    {
        var zone = publicOptions.Zone;
        var date = zone.ToLocalTime(time.GetUtcNow()).Date;
        var end = zone.ToInstant(date.AddDays(1));

        // Listing meetings is recorded as access to personal data, so do it only if there is one to show.
        var next = await meetingList.ListAsync(new(Limit: 1), only: null, zone.ToInstant(date), cancellationToken);
        if (!next.Items.Any(meeting => meeting.Start < end))
        {
            return [];
        }

        var query = new ListQuery(Limit: MaxMeetings);
        var page = await meetings.ListAppointmentsAsync(caller, query, new(Upcoming: true), cancellationToken);
        return [.. page.Items.Where(row => row.Meeting.Start < end)];
    }
}
