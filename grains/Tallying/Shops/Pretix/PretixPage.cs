namespace Actors.Tallying;

/// <summary>A page of one of pretix's lists.</summary>
/// <param name="Next">Null on the last page. The URL is never requested, because it could name another host.</param>
internal sealed record PretixPage(int Count, string? Next, JsonElement[] Results);
