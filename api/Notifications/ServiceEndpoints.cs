namespace Actors.Api.Notifications;

/// <summary>Push services, for operators.</summary>
internal static class ServiceEndpoints
{
    private const int Day = 24;

    public static void MapServices(this IEndpointRouteBuilder app)
    {
        app.MapGet("/push-services", () => Results.Redirect("/console/notifications/services"))
            .ExcludeFromDescription();
        app.MapGet("/api/push/services", ListAsync)
            .RequireScope(Scopes.ConsoleRead)
            .WithName("listPushServices")
            .WithSummary(
                "What waits for which push service and for how long; what it answered in the last hours, and how fast."
            )
            .Produces<IReadOnlyList<ServiceBody>>();
    }

    private static async Task<IEnumerable<ServiceBody>> ListAsync(
        Caller caller,
        NotificationService notifications,
        HttpContext http,
        int hours = Day
    )
    {
        if (hours is < 1 or > Day)
        {
            throw new ProblemException(Problem.Invalid, "hours must be 1 to 24.");
        }

        var (waiting, answers) = await notifications.ReadServicesAsync(caller, hours, http.RequestAborted);
        return ServiceBody.ListOf(waiting, answers);
    }
}

/// <summary>A push service.</summary>
/// <param name="Service">Its origin.</param>
/// <param name="Waiting">How many deliveries wait for it, without those held for quiet hours.</param>
/// <param name="Oldest">Since when the oldest of them waits, or null.</param>
/// <param name="Sent">How many it took in the hours that were asked for.</param>
/// <param name="Failed">How often it did not.</param>
internal sealed record ServiceBody(
    string Service,
    long Waiting,
    DateTimeOffset? Oldest,
    long Sent,
    long Failed,
    IReadOnlyList<AnswerBody> Answers
)
{
    public static IEnumerable<ServiceBody> ListOf(
        ImmutableArray<QueueLength> waiting,
        ImmutableArray<PushAnswers> answers
    ) =>
        waiting
            .Select(queue => queue.Origin)
            .Union(answers.Select(answer => answer.Service), StringComparer.Ordinal)
            .Order(StringComparer.Ordinal)
            .Select(service => Of(service, waiting.FirstOrDefault(queue => queue.Origin == service), answers));

    public static ServiceBody Of(string service, QueueLength? queue, ImmutableArray<PushAnswers> answers)
    {
        var own = answers.Where(answer => answer.Service == service).ToList();
        var sent = own.Where(answer => answer.Status is >= 200 and < 300).Sum(answer => answer.Count);
        return new(
            service,
            queue?.Waiting ?? 0,
            queue?.Oldest,
            sent,
            own.Sum(answer => answer.Count) - sent,
            [
                .. own.GroupBy(answer => answer.Status)
                    .OrderBy(same => same.Key)
                    .Select(same => AnswerBody.Of(same.Key, [.. same])),
            ]
        );
    }
}

/// <summary>An answer of a push service.</summary>
/// <param name="Status">The HTTP status; 0 when there was none.</param>
/// <param name="Average">Seconds until it came, on average.</param>
/// <param name="Longest">Seconds until the slowest came.</param>
internal sealed record AnswerBody(int Status, long Count, double Average, double Longest)
{
    public static AnswerBody Of(int status, IReadOnlyList<PushAnswers> answers)
    {
        var count = answers.Sum(answer => answer.Count);
        return new(
            status,
            count,
            Seconds(answers.Sum(answer => answer.Took.TotalSeconds) / count),
            Seconds(answers.Max(answer => answer.Longest.TotalSeconds))
        );
    }

    private static double Seconds(double seconds) => Math.Round(seconds, 3);
}
