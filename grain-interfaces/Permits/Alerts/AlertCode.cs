namespace Actors.Permits;

/// <summary>
/// The reason why a dossier needs attention. The numbers come from work-in-france, the system that Actors replaces.
/// </summary>
/// <remarks>The values are stored, so do not renumber them.</remarks>
[GenerateSerializer, Alias("actors.permits.alert-code")]
public enum AlertCode
{
    /// <summary>The accepted dossier has no start date.</summary>
    StartMissing = 100,

    /// <summary>The accepted dossier has no end date.</summary>
    EndMissing = 101,

    /// <summary>The permit ends before it starts.</summary>
    EndBeforeStart = 102,

    /// <summary>The permit lasts longer than 12 months.</summary>
    TooLong = 103,

    /// <summary>After the dossier was accepted, the applicant sent a message that is still unanswered.</summary>
    MessageAfterAcceptance = 104,

    /// <summary>After the dossier was refused, the applicant sent a message that is still unanswered.</summary>
    MessageAfterRefusal = 200,

    /// <summary>After the dossier was dismissed, the applicant sent a message that is still unanswered.</summary>
    MessageAfterFiling = 300,

    /// <summary>The dossier has been under review for longer than <c>Permits:MaxReceivedDays</c>.</summary>
    ReceivedTooLong = 400,

    /// <summary>The dossier has waited for an instructor for longer than <c>Permits:MaxInitiatedDays</c>.</summary>
    InitiatedTooLong = 500,
}
