namespace Actors.Tallying.Sources;

/// <summary>A page of one of pretix's lists.</summary>
/// <param name="Total">The number of rows on all pages, or 0 if that is unknown.</param>
internal sealed record PretixPage(int Total, bool HasMore, PretixValue[] Rows)
{
    /// <summary>The most tickets on a page: 50 orders of 500, which is pretix's default limit.</summary>
    public const int MaxTickets = 25_000;

    /// <summary>pretix sends 50.</summary>
    private const int MaxRows = 1_000;

    /// <exception cref="ShopException">The response is not a page, or has too many rows or tickets.</exception>
    public static PretixPage Read(PretixResponse response)
    {
        var body = response.ExpectObject();
        var rows = body["results"];
        if (
            rows is not { IsArray: true, Length: <= MaxRows }
            || rows.Items.Sum(row => row["positions"].Length) > MaxTickets
        )
        {
            throw new ShopException(ShopFailure.InvalidAnswer);
        }

        // The next page's URL is never requested, because it could name another host.
        var isLast = body["next"] is { IsMissingOrNull: true } or { IsFalse: true } or { Text: "" };
        var total = (int)Math.Clamp(body["count"].Number ?? 0, 0, int.MaxValue);
        return new(total, !isLast && rows.Length > 0, [.. rows.Items]);
    }
}
