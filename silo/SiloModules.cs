using Actors.Meetings;
using Actors.Notifications;
using Actors.Permits;
using Actors.Printing;
using Actors.Tallying;

namespace Actors.Silo;

/// <summary>The modules that a silo hosts.</summary>
internal static class SiloModules
{
    public static IReadOnlyList<IGrainModule> All { get; } =
    [
        new TallyingGrainModule(),
        new PrintingGrainModule(),
        new MeetingsGrainModule(),
        new NotificationsGrainModule(),
        new PermitsGrainModule(),
    ];
}
