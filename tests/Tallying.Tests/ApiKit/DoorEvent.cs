namespace Actors.ApiKit;

/// <summary>An event as the reader page uploads it.</summary>
internal sealed record DoorEvent(string Certificate, string? Answer, string Type = "seen")
{
    public string Event { get; init; } = Guid.NewGuid().ToString();

    public double Timestamp { get; init; } = TallyCampaign.UnixSecondsNow;

    public string? Zone { get; init; }

    public string? Related { get; init; }

    public IReadOnlyList<string>? Override { get; init; }

    /// <summary>
    /// Returns increasing times that are later than this call, and waits until they have passed. The API would move a
    /// scan that is dated before its reader's creation or after its upload.
    /// </summary>
    public static async Task<double[]> CreatePastTimesAsync(int count)
    {
        const double StepSeconds = 0.001;
        var start = TallyCampaign.UnixSecondsNow;
        double[] times = [.. Enumerable.Range(1, count).Select(step => start + step * StepSeconds)];
        await Eventually.TrueAsync(() => TallyCampaign.UnixSecondsNow > times[^1] + StepSeconds);
        return times;
    }
}
