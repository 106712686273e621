namespace Actors.Api.Notifications;

/// <summary>Operator endpoints for monitoring push services.</summary>
internal static class PushServiceEndpoints
{
    private const int MaxHours = 24;

    public static void MapPushServices(this IEndpointRouteBuilder app)
    {
        app.MapGet("/api/push/services", ListAsync)
            .RequireScope(Scopes.ConsoleRead)
            .WithName("listPushServices")
            .WithSummary(
                "Lists the browser push services with their backlog, response statuses and response times. Set "
                    + "the `hours` query parameter (1 to 24) to choose how far back the statistics go."
            );
    }

    private static async Task<ListPage<PushServiceStatisticsResponse>> ListAsync(
        Caller caller,
        NotificationService notifications,
        HttpContext http,
        [AsParameters] PageQuery query,
        int hours = MaxHours
    )
    {
        if (hours is < 1 or > MaxHours)
        {
            throw ProblemException.ForField("hours", Translatable("hours must be 1 to 24."));
        }

        var (waiting, statistics) = await notifications.GetPushServiceStatisticsAsync(
            caller,
            hours,
            http.RequestAborted
        );
        return PushServiceStatisticsResponse.CreateList(waiting, statistics).Page(query);
    }
}
