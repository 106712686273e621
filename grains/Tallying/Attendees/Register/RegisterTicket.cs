namespace Actors.Tallying.Attendees;

/// <summary>A ticket as one of its holders had it, with the dates that this holder attended.</summary>
public sealed class RegisterTicket
{
    private readonly List<AttendanceMark> _marks = [];

    public required Guid HolderId { get; init; }

    /// <summary>The holder's last certificate.</summary>
    public Guid Certificate { get; init; }

    /// <summary>The name to show, which can be the buyer's.</summary>
    public string Name { get; init; } = "";

    /// <summary>Whether <see cref="Name"/> is the buyer's, because the ticket has none.</summary>
    public bool HasBuyerName { get; init; }

    /// <inheritdoc cref="AttendanceRules.GetIdentity"/>
    public string? Identity { get; init; }

    /// <summary>The session, or null for a ticket for all dates.</summary>
    public Guid? SessionId { get; init; }

    /// <summary>Whether it is a walk-in's ticket for a session. Such a ticket moves on with each visit.</summary>
    public bool IsWalkIn { get; init; }

    /// <summary>Whether it is neither revoked nor blocked. A transfer revokes it.</summary>
    public bool IsValid { get; init; } = true;

    public string SortKey { get; init; } = "";

    public string Recipient { get; init; } = "";

    public string Reference { get; init; } = "";

    public string? Type { get; init; }

    public TimeWindow Validity { get; init; } = Entitlements.Always;

    /// <summary>At which sessions the holder is expected.</summary>
    public Expectation Expectation { get; init; }

    /// <inheritdoc cref="Pass.ExtraEntries"/>
    public int ExtraEntries { get; init; }

    public bool IsErased { get; init; }

    /// <summary>The ID of the ticket's first holder, or null if that is this one.</summary>
    public Guid? TicketId { get; init; }

    /// <summary>Whether the ticket had another holder before, whose entries its certificate has taken over.</summary>
    public bool HasFormerHolder => TicketId is not null;

    /// <summary>One mark for each date.</summary>
    public IReadOnlyList<AttendanceMark> Marks => _marks;

    public void AddEntry(AttendanceDate date) => Add(date, entries: 1);

    public void AddTick(AttendanceDate date) => Add(date, entries: 0);

    private void Add(AttendanceDate date, int entries)
    {
        var index = _marks.FindLastIndex(mark => mark.Date == date);
        if (index < 0)
        {
            _marks.Add(new(date, entries));
        }
        else
        {
            _marks[index] = new(date, _marks[index].Entries + entries);
        }
    }
}

/// <summary>The attendance of one date.</summary>
/// <param name="Entries">The number of check-ins. It is 0 if there is only a tick.</param>
public readonly record struct AttendanceMark(AttendanceDate Date, int Entries);
