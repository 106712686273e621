using Actors.Api.Meetings;
using Actors.Api.StaffConsole.Components;
using Actors.Api.StaffConsole.Home;

namespace Actors.Api.StaffConsole.Meetings;

/// <summary>Today's meetings, earliest first, and the BigBlueButton servers.</summary>
internal sealed record MeetingsToday(IReadOnlyList<Appointment> Meetings, IReadOnlyList<ListedServer> Servers)
    : IHomeSummary
{
    /// <summary>How many meetings in the next seven days have guests but no host.</summary>
    public int WithoutHost { get; init; }

    public bool HasActivity => Meetings.Count > 0;

    public IEnumerable<AttentionItem> ListProblems(ConsoleState state, Func<DateTimeOffset?, string> formatTime) =>
        Servers
            .Where(server => server.NeedsAttention)
            .Select(server => new AttentionItem(
                Icons.Named("video"),
                IsUrgent: HasActivity,
                state.PageLanguage.L("The video server {name} is not working", server.Name),
                state.PageLanguage.L(
                    "You can book meetings for later, but they cannot take place on this server until it works again."
                ),
                state.PageLanguage.L("View servers"),
                "/console/meetings/servers"
            ))
            .Concat(WithoutHost == 0 ? [] : [DescribeMissingHosts(state.PageLanguage)]);

    /// <summary>Lists the meetings around a time. Those that began over an hour ago give way to later ones.</summary>
    public IEnumerable<Appointment> ListAround(DateTimeOffset now) =>
        Meetings
            .OrderBy(row => row.Meeting.Participants == 0 && row.Meeting.Start < now.AddHours(-1))
            .Take(Today.MaxRows)
            .OrderBy(row => row.Meeting.Start);

    private AttentionItem DescribeMissingHosts(Language language) =>
        new(
            Icons.Named("video"),
            IsUrgent: false,
            language.N(
                "{count} meeting in the next seven days has no host",
                "{count} meetings in the next seven days have no host",
                WithoutHost
            ),
            language.L("No host was chosen, or the host has left the team."),
            language.L("All meetings"),
            "/console/meetings"
        );
}
