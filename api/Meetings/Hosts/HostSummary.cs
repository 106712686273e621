namespace Actors.Api.Meetings;

/// <summary>Who hosts a meeting, and where they are double-booked.</summary>
/// <param name="Names">Null if it has no host.</param>
internal sealed record HostSummary(string? Names, IReadOnlyList<string> Ids, IReadOnlyList<HostClash> Clashes)
{
    public static HostSummary None { get; } = new(Names: null, Ids: [], Clashes: []);

    /// <param name="others">The open meetings of its hosts at that time.</param>
    public static HostSummary From(Appointment appointment, IEnumerable<Appointment> others)
    {
        var clashes =
            from other in others.Where(appointment.Overlaps)
            from host in appointment.PersonalHosts
            where other.FindHost(host.Key) is not null
            select new HostClash(host.Name, other.Meeting.Start.GetValueOrDefault(), other.End.GetValueOrDefault());
        return new(
            MeetingValues.NullIfBlank(appointment.HostNames),
            [.. appointment.Hosts.Select(host => host.Key)],
            [.. clashes]
        );
    }

    /// <summary>Describes the clashes for Passerelle's clients.</summary>
    public IEnumerable<string> ListWarnings() =>
        Clashes.Select(clash =>
            $"{clash.Host} has another meeting from {Times.Format(clash.Start)} to {Times.Format(clash.End)}."
        );
}

/// <summary>Another meeting that a host has at the same time.</summary>
/// <param name="Host">The host's name.</param>
/// <param name="Start">When the other meeting starts.</param>
/// <param name="End">When it is planned to end.</param>
internal sealed record HostClash(string Host, DateTimeOffset Start, DateTimeOffset End);
