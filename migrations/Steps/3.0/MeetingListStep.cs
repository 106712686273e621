namespace Actors.Migrations;

/// <summary>Copies each meeting's idempotent ID and planned duration from its state to the list.</summary>
[Step("3.0", "711-meetings-list")]
internal sealed class MeetingListStep : IStep
{
    public void Run(StoredData data) =>
        data.Update("meeting", "id", "idempotent_id, duration", data.States.List("meeting").SelectMany(ListRows));

    private static IEnumerable<object?[]> ListRows(GrainState state)
    {
        if (state.Json["Meeting"]?["Content"] is { } content)
        {
            yield return
            [
                state.Key.Split(':')[^1],
                ((string?)content["IdempotentId"] ?? "").Replace("\0", "", StringComparison.Ordinal),
                ReadMinutes((string?)content["Metadata"] ?? "{}"),
            ];
        }
    }

    /// <summary>The metadata is the caller's, so its duration can be a number, a text or anything else.</summary>
    private static int? ReadMinutes(string metadata)
    {
        using var document = JsonDocument.Parse(metadata);
        var text = document.RootElement.TryGetProperty("duration", out var value) ? value.ToString() : null;
        var isNumber = double.TryParse(
            text,
            NumberStyles.AllowDecimalPoint,
            CultureInfo.InvariantCulture,
            out var minutes
        );
        return isNumber && minutes is > 0 and < 100_000 ? (int)Math.Ceiling(minutes) : null;
    }
}
