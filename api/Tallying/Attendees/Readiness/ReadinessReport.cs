namespace Actors.Api.Tallying.Attendees;

/// <summary>The result of the readiness check.</summary>
/// <param name="Tickets">The number of tickets that were checked. It is 0 once the event is over.</param>
internal sealed record ReadinessReport(EntryRules Rules, int Tickets, IReadOnlyList<ReadinessFinding> Findings)
{
    /// <summary>The findings that staff have accepted. They are not in <see cref="Findings"/>.</summary>
    public IReadOnlyList<ReadinessFinding> Dismissed { get; init; } = [];

    /// <summary>Returns a finding, even if it is dismissed, or null if it is resolved.</summary>
    public ReadinessFinding? Find(string id) => Findings.Concat(Dismissed).FirstOrDefault(finding => finding.Id == id);
}
