namespace Actors.Api.Tallying.Sources;

/// <summary>Adds up the steps of an undo, so that they need not stay in memory.</summary>
internal sealed class UndoTotals(bool mayShowNames)
{
    private readonly Dictionary<UndoOutcome, int> _byOutcome = [];
    private readonly Dictionary<string, int> _leavingByType = new(StringComparer.Ordinal);

    public List<KeptTicket> Kept { get; } = [];

    public int Processed => _byOutcome.Values.Sum();

    public int Count(UndoOutcome outcome) => _byOutcome.GetValueOrDefault(outcome);

    /// <summary>Returns how many valid tickets lose a type.</summary>
    public int CountLeaving(string type) => _leavingByType.GetValueOrDefault(type);

    public void Add(UndoStep step)
    {
        var (outcome, ticket, before) = step;
        _byOutcome[outcome] = Count(outcome) + 1;
        if (step.IsKept)
        {
            var name = mayShowNames && !ticket.Erased ? new Attendee(ticket, Rows: []).Name : "";
            Kept.Add(new(ticket.Id, name, KeptTicket.GetReason(outcome), Added: before is null && !ticket.Erased));
        }
        else if (
            outcome is not UndoOutcome.Unchanged
            && ticket is { Revoked: false, Type: { } type }
            && type != before?.Usage.Ticket.Type
        )
        {
            _leavingByType[type] = CountLeaving(type) + 1;
        }
    }
}
