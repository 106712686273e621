namespace Actors.Permits;

/// <summary>A permit as staff see it, with its holder's full name.</summary>
public sealed record RegisteredPermit(Dossier Record, DateTimeOffset? WithdrawnAt, DossierCertificate? Certificate)
{
    /// <summary>What the imports last read for the permit, or null.</summary>
    public PermitBaseline? Baseline { get; init; }

    public bool HasFormerHolder { get; init; }

    public long Number => Record.Number.GetValueOrDefault();

    public PermitStatus GetStatus(DateOnly today)
    {
        if (WithdrawnAt is not null)
        {
            return PermitStatus.Withdrawn;
        }

        return Record.ListTerms().FindCurrent(today)?.GetStatus(today) ?? PermitStatus.Valid;
    }
}
