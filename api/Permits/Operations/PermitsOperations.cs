using Actors.Api.Operations;

namespace Actors.Api.Permits;

/// <summary>Adds the scheduled jobs to the system status.</summary>
internal static class PermitsOperations
{
    public static void AddPermitsOperations(this IServiceCollection services)
    {
        services.AddSingleton<StatusCheck, ScheduleStatusCheck>();
        services.AddResponsePart<StoredStatus, ScheduleFailures>();
    }
}
