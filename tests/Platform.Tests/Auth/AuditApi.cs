using Actors.Api.Auth;

namespace Actors.Platform.Tests.Auth;

/// <summary>
/// An API fixture in which a request always waits until its audit record is written. Normally, a request waits at most
/// two seconds, but this fixture freezes the audit log's clock. As a side effect, summary rows and retries of failed
/// writes are delayed until the API stops.
/// </summary>
public sealed class AuditApi : TallyApi
{
    public AuditApi() => ConfigureServices = FreezeAuditClock;

    private static void FreezeAuditClock(IServiceCollection services) =>
        services.AddSingleton(provider =>
            ActivatorUtilities.CreateInstance<AuditTrail>(provider, new FakeTimeProvider())
        );
}
