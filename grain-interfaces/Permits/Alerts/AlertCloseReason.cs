namespace Actors.Permits;

/// <summary>Why an alert was closed.</summary>
/// <remarks>The values are stored, so do not renumber them.</remarks>
[GenerateSerializer, Alias("actors.permits.alert-close-reason")]
public enum AlertCloseReason
{
    /// <summary>The dossier's new state is missing or not recognized.</summary>
    StateUnknown = 0,

    /// <summary>The permit's start or end date was corrected.</summary>
    DatesCorrected = 1,

    /// <summary>An instructor replied to the applicant's message.</summary>
    Answered = 2,

    /// <summary>The deadline moved, so the dossier is no longer overdue.</summary>
    DeadlineRecalculated = 3,

    /// <summary>The dossier is waiting for an instructor again.</summary>
    Initiated = 4,

    /// <summary>The dossier is now under review.</summary>
    Received = 5,

    /// <summary>The dossier was accepted.</summary>
    Accepted = 6,

    /// <summary>The dossier was refused.</summary>
    Refused = 7,

    /// <summary>The dossier was dismissed without a decision.</summary>
    Dismissed = 8,

    /// <summary>The dossier's source was disconnected, or its procedure has no limit of twelve months.</summary>
    NoLongerApplies = 9,
}
