using Actors.Api.Meetings;
using Actors.Api.Notifications;
using Actors.Api.Permits;
using Actors.Api.Printing;
using Actors.Api.Tallying;

namespace Actors.Api;

/// <summary>The modules that an API process serves, in the order in which the console shows them.</summary>
internal static class ApiModules
{
    public static IReadOnlyList<IApiModule> All { get; } =
    [
        new TallyingApiModule(),
        new PrintingApiModule(),
        new MeetingsApiModule(),
        new NotificationsApiModule(),
        new PermitsApiModule(),
    ];

    public static IReadOnlyList<IGrainModule> Grains { get; } = [.. All.Select(module => module.Grains)];

    public static AccessCatalog Access { get; } = AccessCatalog.Create(All);
}
