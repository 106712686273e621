namespace Actors.Tallying.Sources;

/// <summary>A position in a pass over the orders. The first pass reads all, and each later one the changes.</summary>
/// <remarks>
/// pretix dates a change before it commits, so passes must overlap. Every scan changes its order, which makes a long
/// overlap cost several pages while the doors are busy. Therefore only some passes are thorough.
/// </remarks>
/// <param name="Since">When the last complete pass began. All times are by pretix's clock.</param>
/// <param name="ThoroughSince">When the last complete thorough pass began.</param>
/// <param name="StartedAt">When this pass began, or null before its first page.</param>
internal sealed record PretixCursor(
    DateTimeOffset? Since = null,
    DateTimeOffset? ThoroughSince = null,
    DateTimeOffset? StartedAt = null,
    int Page = 1
)
{
    private const int PagesPerLookBack = 10;

    private static readonly TimeSpan s_quickOverlap = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan s_thoroughOverlap = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_thoroughInterval = TimeSpan.FromSeconds(15);

    private bool IsQuick => (Since - ThoroughSince)?.Duration() < s_thoroughInterval;

    public static PretixCursor Parse(string? text) =>
        JsonSerializer.Deserialize<PretixCursor>(text ?? "{}", PretixJson.Options) ?? new();

    /// <summary>With either ordering, a change between two pages repeats an order, and never skips one.</summary>
    public string ToQuery()
    {
        var modifiedSince = IsQuick ? Since - s_quickOverlap : ThoroughSince - s_thoroughOverlap;
        return modifiedSince is { } time
            ? $"page={Page}&ordering=-last_modified&modified_since={time.UtcDateTime:s}Z"
            : $"page={Page}&ordering=datetime";
    }

    /// <summary>A long pass of changes rereads its first page now and then, so that new sales need not wait.</summary>
    public bool LooksBack() => Since is not null && Page % PagesPerLookBack == 0;

    public PretixCursor Advance(DateTimeOffset generatedAt, bool hasMore)
    {
        var startedAt = StartedAt ?? generatedAt;
        if (hasMore)
        {
            return this with { StartedAt = startedAt, Page = Page + 1 };
        }

        return new(Since: startedAt, ThoroughSince: IsQuick ? ThoroughSince : startedAt);
    }
}
