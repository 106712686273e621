namespace Actors.Permits;

/// <summary>The processing state of a dossier.</summary>
/// <remarks>The values are stored, so do not renumber them.</remarks>
[GenerateSerializer, Alias("actors.permits.state")]
public enum DossierState
{
    /// <summary>The state in the source record is missing or not recognized.</summary>
    Unknown = 0,

    /// <summary><c>initiated</c>: submitted and waiting for an instructor. The applicant can still edit it.</summary>
    Initiated = 1,

    /// <summary><c>received</c>: under review by an instructor.</summary>
    Received = 2,

    /// <summary><c>closed</c>: accepted. The permit is granted.</summary>
    Closed = 3,

    /// <summary><c>refused</c>: the permit is denied.</summary>
    Refused = 4,

    /// <summary><c>without_continuation</c>: dismissed without a decision.</summary>
    WithoutContinuation = 5,
}
