namespace Actors.Permits;

/// <summary>
/// Why a run that did not fail left its work, or a part of it, undone. The names are stored: never rename them.
/// </summary>
internal enum RunNote
{
    NoSource,
    RemindersOff,
    NoDashboardRecipient,
    DashboardAlreadySent,
    NoReportRecipient,
    SourceUnavailable,
    NoMailServer,
    AlertMailsBlocked,
    InstructorMailsOff,
    InstructorsOutsideDomains,
    RecordsSkipped,
    TestDossiers,
}
