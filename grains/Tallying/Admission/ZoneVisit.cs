using System.Text.Json.Serialization;

namespace Actors.Tallying.Admission;

/// <summary>A certificate's check-in state in one zone.</summary>
/// <param name="Entries">The number of admitted entries.</param>
/// <param name="Exits">The number of exits that were answered with <see cref="ScanAnswer.Left"/>.</param>
/// <param name="LastExit">The latest exit, whatever its answer.</param>
/// <param name="EarlierEntry">
/// If several entries follow the last exit, the earliest of them. It is used only to explain a refusal.
/// </param>
public sealed record ZoneVisit(
    string Zone,
    int Entries = 0,
    int Exits = 0,
    Passage? LastEntry = null,
    Passage? LastExit = null,
    Passage? EarlierEntry = null
)
{
    /// <summary>The latest entry or exit, or null if there is none.</summary>
    [JsonIgnore]
    public Passage? Last => EndsWithEntry ? LastEntry : LastExit;

    /// <summary>Whether the latest passage is an entry. Use <see cref="IsInsideAt"/> to allow for check-out times.</summary>
    [JsonIgnore]
    public bool EndsWithEntry => LastEntry is not null && (LastExit is null || LastExit.IsBefore(LastEntry));

    public bool IsInsideAt(DateTimeOffset time) => EndsWithEntry && !(time >= LastEntry!.Until);

    /// <summary>Returns whether the attendee is present or not checked out, so that an exit is answered "left".</summary>
    public bool AwaitsExitAt(DateTimeOffset time) => EndsWithEntry && LastEntry!.AwaitsExitAt(time);

    /// <summary>Returns whether the stay is over, but its exit can still be recorded.</summary>
    public bool IsNotCheckedOutAt(DateTimeOffset time) => AwaitsExitAt(time) && !IsInsideAt(time);

    /// <summary>Returns one of <see cref="PresenceStates"/>, or null if the attendee has not entered.</summary>
    public string? GetPresenceAt(DateTimeOffset time) =>
        this switch
        {
            { LastEntry: null } => null,
            { EndsWithEntry: false } => PresenceStates.CheckedOut,
            _ when IsInsideAt(time) => PresenceStates.Present,
            _ when AwaitsExitAt(time) => PresenceStates.NotCheckedOut,
            _ => PresenceStates.NoExitRecorded,
        };

    /// <summary>Returns the entry to name when a scan is refused as a duplicate, or null if there is none.</summary>
    public FirstScan? GetFirstScan(EntryPolicy policy = EntryPolicy.AfterExit)
    {
        // If two doors admitted the attendee for the same stay, the earlier entry counts as the check-in.
        var isOneStay = policy is EntryPolicy.AfterExit or EntryPolicy.Once && EarlierEntry?.Until == LastEntry?.Until;
        var entry = isOneStay ? EarlierEntry ?? LastEntry : LastEntry;
        return entry?.ToFirstScan();
    }

    /// <summary>Adds a passage that is later than all others.</summary>
    internal ZoneVisit Append(Scan passage)
    {
        if (passage.Type == TallyEventType.Exit)
        {
            return this with
            {
                Exits = Exits + (passage.Answer == ScanAnswer.Left ? 1 : 0),
                LastExit = Passage.From(passage),
                EarlierEntry = null,
            };
        }

        return this with
        {
            Entries = Entries + 1,
            LastEntry = Passage.From(passage),
            EarlierEntry = EndsWithEntry ? EarlierEntry ?? LastEntry : null,
        };
    }
}
