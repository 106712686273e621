namespace Actors.Tallying.Ticketing;

/// <summary>The rules for a ticket that stands for a permit. The permit decides its validity and its holder.</summary>
/// <remarks>The keys are a signed data format, so they are not translated.</remarks>
public static class PermitTickets
{
    /// <summary>The key of the permit's number in the data.</summary>
    public const string NumberKey = "Autorisation";

    public const string FirstNameKey = "Prénom";
    public const string LastNameKey = "Nom";
    public const string BirthDateKey = "Naissance";

    /// <summary>The key of the permit's dossier in the metadata.</summary>
    public const string DossierKey = "dossier";

    /// <summary>The SQL equivalent of <see cref="IsPermit"/>. LIKE would ignore the case on SQLite.</summary>
    internal const string IsPermitSql = $"""
        (replace(data, '"key":"{NumberKey}"', '') <> data AND replace(metadata, '"key":"{DossierKey}"', '') <> metadata)
        """;

    /// <remarks>Either key alone could be a column of an imported list.</remarks>
    public static bool IsPermit(CertificateInfo ticket) =>
        ticket.Data.IndexOfKey(NumberKey) >= 0 && ticket.Metadata.IndexOfKey(DossierKey) >= 0;

    /// <summary>Returns whether a change would make a permit's ticket differ from the permit at a gate.</summary>
    internal static bool OverridesPermit(CertificateInfo current, CertificateInfo next)
    {
        if (!IsPermit(current))
        {
            return false;
        }

        return !IsPermit(next)
            || next.ValidityStart != current.ValidityStart
            || next.ValidityEnd != current.ValidityEnd
            || next.SessionId != current.SessionId;
    }

    /// <summary>Forgets an end that a renewal or a period has set, which would otherwise outlast a save.</summary>
    internal static CertificateInfo WithoutPeriod(CertificateInfo ticket) =>
        ticket.Pass is { End: not null } pass
            ? ticket with
            {
                Pass = pass with { End = null, StatedEnd = null },
            }
            : ticket;
}
