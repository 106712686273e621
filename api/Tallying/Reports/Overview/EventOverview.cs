namespace Actors.Api.Tallying.Reports;

/// <summary>A running or upcoming event, with its headline numbers and what needs attention.</summary>
/// <param name="CheckedIn">The number of attendees who have checked in at least once.</param>
/// <param name="Today">Today's figures during an event of several days, or else null.</param>
/// <param name="Inside">The number of attendees in the main zone.</param>
/// <param name="Scanners">The number of scanners that have not been closed.</param>
/// <param name="OfflineScanners">The scanners that went quiet recently, while the event is running.</param>
/// <param name="Session">The current or next session, or null.</param>
public sealed record EventOverview(
    string Slug,
    string Name,
    EventDetails Details,
    EntryRules Rules,
    bool IsRunning,
    long Attendees,
    long CheckedIn,
    Attendance? Today,
    long Inside,
    int Scanners,
    int ScannersOnline,
    IReadOnlyList<OfflineScanner> OfflineScanners,
    long OpenConflicts,
    long FailedEmails,
    SessionAttendance? Session = null
);
