using Actors.Api.Auth;
using Actors.Api.Tests.Tallying;

namespace Actors.Api.Tests.Auth;

/// <summary>
/// An API whose audit trail has a stopped clock, so that a request always waits for its record. With the real clock
/// it waits only two seconds. Failed writes are not retried, and summaries are not written, until the API stops.
/// </summary>
public sealed class AuditApi : TallyApi
{
    public AuditApi() => ConfigureServices = StopAuditClock;

    private static void StopAuditClock(IServiceCollection services) =>
        services.AddSingleton(provider =>
            ActivatorUtilities.CreateInstance<AuditTrail>(provider, new FakeTimeProvider())
        );
}
