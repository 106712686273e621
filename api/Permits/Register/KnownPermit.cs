namespace Actors.Api.Permits;

/// <summary>A stored permit with which entered or imported values are compared.</summary>
internal sealed record KnownPermit(long Number, PermitEntry Entry, bool IsWithdrawn)
{
    public static KnownPermit From(RegisteredPermit permit) =>
        new(permit.Number, ManualPermits.ToEntry(permit.Record), permit.WithdrawnAt is not null);

    public bool Overlaps(PermitEntry other) => Entry.Starts <= other.Ends && other.Starts <= Entry.Ends;

    /// <summary>A correction lengthens or shortens the term. A renewal moves both ends, even if it overlaps.</summary>
    public bool HasSameTerm(PermitEntry other) =>
        (Entry.Starts <= other.Starts && other.Ends <= Entry.Ends)
        || (other.Starts <= Entry.Starts && Entry.Ends <= other.Ends);
}
