using Actors.Api.Auth;
using Actors.Api.Tests.Tallying;

namespace Actors.Api.Tests.Auth;

/// <summary>
/// An API fixture in which a request always waits until its audit record is written. The fixture freezes the audit
/// trail's clock, so the usual two-second timeout never expires. With that clock frozen, retries of failed writes and
/// summary rows are delayed until the API stops.
/// </summary>
public sealed class AuditApi : TallyApi
{
    public AuditApi() => ConfigureServices = StopAuditClock;

    private static void StopAuditClock(IServiceCollection services) =>
        services.AddSingleton(provider =>
            ActivatorUtilities.CreateInstance<AuditTrail>(provider, new FakeTimeProvider())
        );
}
