using System.Runtime.InteropServices;

namespace Actors.ApiKit;

/// <summary>
/// Computes what a history must lead to. It replays the events in the order in which they happened, and shares no code
/// with the grains. The whole history takes place on one day.
/// </summary>
internal sealed class DoorHistoryOracle
{
    private readonly DoorHistory _history;
    private readonly Dictionary<(int Zone, int Ticket), Visit> _visits = [];

    public DoorHistoryOracle(DoorHistory history)
    {
        _history = history;
        foreach (var (index, step) in history.Steps.Index())
        {
            if (!history.Steps.Any(undo => undo.IsUndo && undo.Target == index && undo.Door == step.Door))
            {
                Apply(index, step);
            }
        }
    }

    /// <summary>The indexes of the entries that should have been refused, in ascending order.</summary>
    public List<int> Conflicts { get; } = [];

    public (int Inside, int Entries, int Exits) GetCounts(int zone)
    {
        var visits = _visits.Where(pair => pair.Key.Zone == zone).Select(pair => pair.Value).ToList();
        var inside = visits.Count(visit => visit.IsInside);
        return (inside, visits.Sum(visit => visit.Entries), visits.Sum(visit => visit.Exits));
    }

    public string GetNextAnswer(int zone, int ticket) => FindRefusal(zone, ticket, waived: "") ?? "admitted";

    private void Apply(int index, HistoryStep step)
    {
        var zone = DoorHistory.GetZoneOf(step.Door);
        var visit = _visits.GetValueOrDefault((zone, step.Ticket));
        if (step.IsExit)
        {
            var exits = visit.Exits + (step.Answer == "left" ? 1 : 0);
            _visits[(zone, step.Ticket)] = visit with { IsInside = false, Exits = exits };
        }
        else if (step.Answer == "admitted")
        {
            if (FindRefusal(zone, step.Ticket, DoorHistory.IsSupervisor(step.Door) ? step.Waived : "") is not null)
            {
                Conflicts.Add(index);
            }

            _visits[(zone, step.Ticket)] = visit with { IsInside = true, Entries = visit.Entries + 1 };
        }
    }

    private string? FindRefusal(int zone, int ticket, string waived)
    {
        var rules = _history.Zones[zone];
        var visit = _visits.GetValueOrDefault((zone, ticket));
        var isUsedUp = rules.Policy switch
        {
            "afterExit" => visit.IsInside,
            "once" or "daily" => visit.Entries > 0,
            "limited" => visit.Entries >= rules.Max,
            _ => false,
        };
        (string Name, bool Applies)[] refusals =
        [
            ("wrong-type", rules.IsVipOnly && DoorHistory.TicketTypes[ticket] != "vip"),
            ("closed", rules.IsClosed),
            ("duplicate", isUsedUp),
        ];
        return refusals
            .Where(refusal => refusal.Applies && refusal.Name != waived)
            .Select(refusal => refusal.Name)
            .FirstOrDefault();
    }

    [StructLayout(LayoutKind.Auto)]
    private readonly record struct Visit(bool IsInside, int Entries, int Exits);
}
