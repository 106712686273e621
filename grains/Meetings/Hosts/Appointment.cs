namespace Actors.Meetings;

/// <summary>A listed meeting with the people who meet in it.</summary>
/// <param name="End">The planned end, or null if the meeting has no start.</param>
/// <param name="Hosts">The hosts, without those who left the team before the meeting was over.</param>
/// <param name="GuestNames">The names of the first guests, or an empty string.</param>
/// <param name="GuestLinks">The number of guests who have a personal link.</param>
public sealed record Appointment(
    ListedMeeting Meeting,
    DateTimeOffset? End,
    IReadOnlyList<MeetingHost> Hosts,
    string GuestNames,
    int GuestLinks
)
{
    /// <summary>How long only the host is alerted about a guest who is due.</summary>
    private static readonly TimeSpan s_hostResponseTime = TimeSpan.FromMinutes(2);

    /// <summary>Whether a host has another meeting at the same time.</summary>
    public bool HasClash { get; init; }

    /// <summary>From the first to the last moment at which a guest waited, or null if none did.</summary>
    public TimeWindow? GuestWait { get; init; }

    /// <summary>The number of guests who have said that they cannot come.</summary>
    public int DeclinedGuests { get; init; }

    /// <summary>Whether the latest invitation or cancellation of a guest has failed.</summary>
    public bool HasFailedGuestMail { get; init; }

    /// <summary>Whether the latest invitation or cancellation of a host has failed.</summary>
    public bool HasFailedHostMail { get; init; }

    /// <summary>For a date from which the meeting was moved, the hosts that it had then. Otherwise null.</summary>
    public string? FormerHostNames { get; init; }

    public string HostNames => FormerHostNames ?? string.Join(", ", Hosts.Select(host => host.Name));

    public IEnumerable<MeetingHost> PersonalHosts => Hosts.Where(host => host.HasPersonalLink);

    public bool IsOver(DateTimeOffset now) => Meeting.Closed is not null || End <= now;

    /// <remarks>A portal that uses only the shared links chooses the host itself.</remarks>
    public bool NeedsHost(DateTimeOffset now) => GuestLinks > 0 && Hosts.Count == 0 && !IsOver(now);

    public MeetingHost? FindHost(string key) => PersonalHosts.FirstOrDefault(host => host.Key == key);

    public bool Overlaps(Appointment other) =>
        other.Meeting.Id != Meeting.Id && other.Meeting.Start < End && Meeting.Start < other.End;

    public bool ClashesWith(Appointment other) =>
        Overlaps(other) && PersonalHosts.Any(host => other.FindHost(host.Key) is not null);

    /// <summary>Returns whether the staff member with these host keys is alerted about a waiting guest.</summary>
    public bool Alerts(IReadOnlyList<string> staffKeys, DateTimeOffset waitingSince, DateTimeOffset now)
    {
        var isHost = Hosts.Any(host => staffKeys.Contains(host.Key, StringComparer.Ordinal));
        var dueSince = new[] { waitingSince, Meeting.Start }.Max();
        return isHost || !Hosts.Any(host => host.IsTeamMember) || now - dueSince >= s_hostResponseTime;
    }
}
