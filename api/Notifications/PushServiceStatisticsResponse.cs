namespace Actors.Api.Notifications;

/// <summary>The backlog and response statistics of a push service.</summary>
/// <param name="Service">The origin of the push service.</param>
/// <param name="Waiting">The number of pending deliveries, excluding those deferred by quiet hours.</param>
/// <param name="Oldest">When the oldest pending delivery was queued, or null if there is none.</param>
/// <param name="Sent">The number of messages that the service accepted in the requested period.</param>
/// <param name="Failed">The number of failed requests in the requested period.</param>
/// <param name="Answers">The response statistics for each HTTP status.</param>
internal sealed record PushServiceStatisticsResponse(
    string Service,
    long Waiting,
    DateTimeOffset? Oldest,
    long Sent,
    long Failed,
    IReadOnlyList<HttpStatusStatistics> Answers
)
{
    public static IEnumerable<PushServiceStatisticsResponse> CreateList(
        ImmutableArray<QueueLength> waiting,
        ImmutableArray<PushResponseStats> statistics
    ) =>
        waiting
            .Select(queue => queue.Origin)
            .Union(statistics.Select(entry => entry.Service), StringComparer.Ordinal)
            .Order(StringComparer.Ordinal)
            .Select(service => Create(service, waiting.FirstOrDefault(queue => queue.Origin == service), statistics));

    public static PushServiceStatisticsResponse Create(
        string service,
        QueueLength? queue,
        ImmutableArray<PushResponseStats> statistics
    )
    {
        var entries = statistics.Where(entry => entry.Service == service).ToList();
        var sent = entries.Where(entry => entry.Status is >= 200 and < 300).Sum(entry => entry.Count);
        return new(
            service,
            queue?.Waiting ?? 0,
            queue?.Oldest,
            sent,
            entries.Sum(entry => entry.Count) - sent,
            [
                .. entries
                    .GroupBy(entry => entry.Status)
                    .OrderBy(group => group.Key)
                    .Select(group => HttpStatusStatistics.Create(group.Key, [.. group])),
            ]
        );
    }
}

/// <summary>Statistics for one push service's responses with one HTTP status.</summary>
/// <param name="Status">The HTTP status, or 0 for requests without a response.</param>
/// <param name="Average">The average response time, in seconds.</param>
/// <param name="Longest">The longest response time, in seconds.</param>
internal sealed record HttpStatusStatistics(int Status, long Count, double Average, double Longest)
{
    public static HttpStatusStatistics Create(int status, IReadOnlyList<PushResponseStats> entries)
    {
        var count = entries.Sum(entry => entry.Count);
        return new(
            status,
            count,
            RoundSeconds(entries.Sum(entry => entry.Took.TotalSeconds) / count),
            RoundSeconds(entries.Max(entry => entry.Longest.TotalSeconds))
        );
    }

    private static double RoundSeconds(double seconds) => Math.Round(seconds, 3);
}
