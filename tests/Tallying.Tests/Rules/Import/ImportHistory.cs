namespace Actors.Tallying.Tests.Rules;

/// <summary>The files of one event, oldest first. A property is checked on the last one.</summary>
/// <param name="Seed">Chooses the tickets that are changed at the desk, and the order of shuffled rows.</param>
internal sealed record ImportHistory(ImmutableList<GeneratedFile> Files, int Seed)
{
    public GeneratedFile LastFile => Files[^1];

    /// <summary>Returns the event as the last file finds it.</summary>
    public SimulatedEvent CreateEvent()
    {
        var target = new SimulatedEvent();
        foreach (var (file, next) in Files.Zip(Files.Skip(1)))
        {
            target.Apply(file.PlanFor(target));
            if (target.Tickets.List().FindAll(ticket => !ticket.Revoked) is { Count: > 0 } tickets)
            {
                ChangeAtTheDesk(target, tickets[Seed % tickets.Count].Id, next.DeskAction);
            }
        }

        return target;
    }

    public ImportHistory WithoutReissues() =>
        this with
        {
            Files = Files.ConvertAll(file => file.FollowsAReissue ? file with { DeskAction = DeskAction.None } : file),
        };

    public override string ToString() => $"Seed {Seed}\n{string.Join('\n', Files)}";

    private static void ChangeAtTheDesk(SimulatedEvent target, Guid id, DeskAction action)
    {
        switch (action)
        {
            case DeskAction.Rename:
                target.Tickets.Change(id, new(Name: "Di Lund", Email: "di@example.org"));
                break;
            case DeskAction.Block:
                target.Tickets.Change(id, new(Blocked: true, Note: "Ask for ID"));
                break;
            case DeskAction.Replace:
                target.Tickets.Replace(id);
                break;
            case DeskAction.Transfer:
                target.Tickets.Transfer(id, new(Name: "Ed Wirt", Email: "ed@example.org"));
                break;
            case DeskAction.Revoke:
                target.Tickets.Revoke(id);
                break;
            case DeskAction.Erase:
                target.Erase(id);
                break;
        }
    }
}
