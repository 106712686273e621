namespace Actors.Tallying.Attendees;

/// <summary>The tickets that a finding is about. Revoked, blocked and erased tickets are never among them.</summary>
public sealed record TicketSelection(int Count)
{
    /// <summary>The classes to which the tickets belong, or null for any.</summary>
    public IReadOnlyList<TicketClass>? Classes { get; init; }

    /// <summary>The certificates, or null for any.</summary>
    public IReadOnlyList<Guid>? Ids { get; init; }

    /// <summary>An SQL condition on a certificate <c>c</c> and its email <c>m</c>. It can use <c>@now</c>.</summary>
    internal string Condition { get; init; } = "1 = 1";

    public static TicketSelection Of(IEnumerable<TicketClass> classes)
    {
        var list = classes.ToList();
        return new(list.Sum(tickets => tickets.Count)) { Classes = list };
    }
}
