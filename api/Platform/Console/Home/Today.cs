using Actors.Api.Operations;
using Actors.Api.Printing;
using Actors.Api.Tallying;

namespace Actors.Api.StaffConsole.Home;

/// <summary>What the home page shows to one user. A part is empty if its module is off or the user lacks its scope.</summary>
/// <param name="Events">The running events, followed by the upcoming ones.</param>
/// <param name="Meetings">Today's meetings, earliest first.</param>
/// <param name="PermitAlerts">The number of open alerts that are neither handled nor snoozed.</param>
/// <param name="SetupSteps">The set-up checklist, unless it is complete or hidden.</param>
internal sealed record Today(
    IReadOnlyList<EventOverview> Events,
    IReadOnlyList<ListedMeeting> Meetings,
    IReadOnlyList<TerminalResponse> Terminals,
    int PermitAlerts,
    StatusReport? Status,
    IReadOnlyList<SetupStep> SetupSteps
);
