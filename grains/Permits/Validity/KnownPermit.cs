namespace Actors.Permits;

/// <summary>A permit with which entered or imported values are compared.</summary>
public sealed record KnownPermit(long Number, PermitEntry Entry, bool IsWithdrawn)
{
    /// <summary>The line of an import that adds the permit, or null if it is already stored.</summary>
    public int? NewOnLine { get; init; }

    public static KnownPermit From(RegisteredPermit permit) =>
        new(permit.Number, ManualPermits.ToEntry(permit.Record), permit.WithdrawnAt is not null);

    public bool MayBeBornOn(DateOnly? day) => Entry.BirthDate is null || day is null || Entry.BirthDate == day;

    public bool Overlaps(PermitEntry other) => Entry.Starts <= other.Ends && other.Starts <= Entry.Ends;

    /// <summary>A correction lengthens or shortens the term. A renewal moves both ends, even if it overlaps.</summary>
    public bool HasSameTerm(PermitEntry other) =>
        (Entry.Starts <= other.Starts && other.Ends <= Entry.Ends)
        || (other.Starts <= Entry.Starts && Entry.Ends <= other.Ends);
}
