namespace Actors.Api.Meetings;

/// <summary>The meetings that one host can hand over to another in a period.</summary>
/// <param name="From">The key of the current host, or null for the meetings without one.</param>
/// <param name="To">The ID of the new host's staff account.</param>
/// <param name="Busy">The meetings that the new host already has.</param>
/// <param name="InProgress">The meetings that have a host in their conference.</param>
internal sealed record HandOverPlan(
    string? From,
    string To,
    IReadOnlyList<Appointment> Candidates,
    IReadOnlyList<Appointment> Busy,
    IReadOnlySet<Guid> InProgress
)
{
    /// <summary>Whether some of the meetings were taken over from the new host.</summary>
    public bool IsHandBack => Candidates.Any(GoesBack);

    /// <summary>Returns the meetings to select at first. A stand-in who hands back keeps their own meetings.</summary>
    public HashSet<Guid> Suggest()
    {
        var wanted = IsHandBack ? Candidates.Where(GoesBack) : Candidates;
        return wanted
            .Where(candidate => From is not null || candidate.GuestLinks > 0)
            .Select(candidate => candidate.Meeting.Id)
            .Except(InProgress)
            .ToHashSet();
    }

    /// <summary>Returns whether the new host would have another meeting at the same time.</summary>
    public bool Clashes(Appointment candidate, IReadOnlySet<Guid> selected) =>
        Busy.Any(candidate.Overlaps)
        || Candidates.Any(other => candidate.Overlaps(other) && selected.Contains(other.Meeting.Id));

    public MeetingHost? FindReplacedHost(Appointment candidate) => From is null ? null : candidate.FindHost(From);

    private bool GoesBack(Appointment candidate) => FindReplacedHost(candidate)?.StandsInFor == To;
}
