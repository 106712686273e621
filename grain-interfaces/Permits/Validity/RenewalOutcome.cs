namespace Actors.Permits;

/// <summary>Whether a permit gets a further term and, if not, why.</summary>
[GenerateSerializer, Alias("actors.permits.renewal-outcome")]
public enum RenewalOutcome
{
    /// <summary>The permit has the term, possibly from an earlier request. In a preview, it can get the term.</summary>
    Renewed,
    Unknown,
    FromSource,
    Withdrawn,

    /// <summary>The permit is already valid on some of the days.</summary>
    Overlaps,

    /// <summary>The permit has a term that is yet to start, so a preview proposes no further one.</summary>
    Upcoming,

    /// <summary>The permit is valid until it is withdrawn, so a preview proposes no further term.</summary>
    HasNoEnd,
}
