namespace Actors.Tallying.Events;

/// <summary>Removes from a history the changes that were dated while the clock was ahead.</summary>
/// <remarks>
/// Such a change is already in force, but its date says that it is not. Its true time is unknown, so it takes the place
/// of the version before it.
/// </remarks>
public static class MisdatedChanges
{
    public static EntryRulesHistory AsOf(this EntryRulesHistory history, DateTimeOffset now)
    {
        var current = history.GetCurrent();
        if (!current.From.IsMisdated(now))
        {
            return history;
        }

        var dated = history.Versions.RemoveAll(version => version.From.IsMisdated(now));
        ImmutableArray<EntryRules> versions = dated.IsEmpty
            ? [current with { From = DateTimeOffset.UnixEpoch }]
            : dated.SetItem(dated.Length - 1, current with { From = dated[^1].From });
        return history with { Versions = versions };
    }

    public static CertificateInfo AsOf(this CertificateInfo certificate, DateTimeOffset now) =>
        certificate.PastTerms is { } terms && Array.Exists(terms, past => past.Until.IsMisdated(now))
            ? certificate with
            {
                PastTerms = Array.FindAll(terms, past => !past.Until.IsMisdated(now)),
            }
            : certificate;

    public static ReaderInfo AsOf(this ReaderInfo reader, DateTimeOffset now)
    {
        var directions = reader.PastDirections ?? [];
        var zones = reader.PastZones ?? [];
        if (
            !Array.Exists(directions, past => past.Until.IsMisdated(now))
            && !Array.Exists(zones, past => past.Until.IsMisdated(now))
        )
        {
            return reader;
        }

        return reader with
        {
            PastDirections = Array.FindAll(directions, past => !past.Until.IsMisdated(now)),
            PastZones = Array.FindAll(zones, past => !past.Until.IsMisdated(now)),
        };
    }
}
