namespace Actors.SystemKit;

/// <summary>The counts of one zone, as in a campaign's statistics.</summary>
internal sealed record ZoneTotals(long Inside, long Entries, long Exits)
{
    public override string ToString() => $"{Inside} inside, {Entries} entries and {Exits} exits";
}
