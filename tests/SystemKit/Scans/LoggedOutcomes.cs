using System.Text.Json.Serialization;

namespace Actors.SystemKit;

/// <summary>
/// Translates events of the scan log to the <c>outcome</c> of <c>/pointage/</c>, so that tests can compare the log with
/// the responses that readers received.
/// </summary>
internal static class LoggedOutcomes
{
    public static JsonSerializerOptions JsonOptions { get; } =
        new(JsonSerializerOptions.Web) { Converters = { new JsonStringEnumConverter() } };

    public static string GetOutcome(this LoggedEvent row) =>
        Format(new(row.Type, row.Answer, row.Effect, row.ConflictReason));

    /// <param name="row">An event of the log, or an item of the statistics' <c>breakdown</c>.</param>
    public static string GetOutcome(this JsonElement row) => Format(row.Deserialize<Summary>(JsonOptions)!);

    private static string Format(Summary row) =>
        ScanOutcomes.Format(
            new ScanSummary(
                Enum.Parse<TallyEventType>(row.Type, ignoreCase: true),
                WireNames.ParseAnswer(row.Answer),
                row.Effect,
                WireNames.ParseAnswer(row.ConflictReason)
            )
        );

    private sealed record Summary(string Type, string? Answer, ScanEffect Effect, string? ConflictReason);
}
