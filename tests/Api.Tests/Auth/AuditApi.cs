using Actors.Api.Auth;
using Actors.Api.Tests.Tallying;

namespace Actors.Api.Tests.Auth;

/// <summary>
/// An API in which every request waits until its audit record is written, instead of giving up after two seconds. It
/// does this by stopping the audit trail's clock. As a side effect, failed writes are retried and summary rows are
/// written only when the API stops.
/// </summary>
public sealed class AuditApi : TallyApi
{
    public AuditApi() => ConfigureServices = StopAuditClock;

    private static void StopAuditClock(IServiceCollection services) =>
        services.AddSingleton(provider =>
            ActivatorUtilities.CreateInstance<AuditTrail>(provider, new FakeTimeProvider())
        );
}
