namespace Actors.Permits;

/// <summary>Whether a certificate (signed QR code) was issued for a permit and, if not, why.</summary>
[GenerateSerializer, Alias("actors.permits.issue-status")]
public enum IssueStatus
{
    Issued,
    UnknownDossier,
    UnknownCampaign,

    /// <summary>The dossier has no valid permit: it was not accepted, lacks required data, or has expired.</summary>
    NotValid,

    /// <summary>The campaign is archived, so it takes no new certificates.</summary>
    ArchivedCampaign,
}
