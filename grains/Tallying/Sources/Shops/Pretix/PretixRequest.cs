namespace Actors.Tallying.Sources;

/// <summary>A GET request to pretix, or a POST request if it has a body.</summary>
/// <param name="Path">The escaped path and query below <c>/api/v1/</c>.</param>
internal sealed record PretixRequest(string Path, object? Body = null, string? IdempotencyKey = null)
{
    public static string OrganizerPath(ShopAccess access) => $"organizers/{Escape(access.Account)}";

    public static string EventPath(ShopAccess access, string eventId) =>
        $"{OrganizerPath(access)}/events/{Escape(eventId)}";

    /// <summary>Escapes a path segment. One that has only dots would lead to another route.</summary>
    public static string Escape(string id) =>
        id.Trim('.').Length > 0 ? Uri.EscapeDataString(id) : throw new ShopException(ShopFailure.NotFound);

    public HttpRequestMessage ToMessage(string address, string? token)
    {
        var message = new HttpRequestMessage(HttpMethod.Get, $"{address}/api/v1/{Path}");
        message.Headers.Add("User-Agent", "Actors");
        message.Headers.Add("Accept", "application/json");
        message.Headers.Authorization = token is null ? null : new("Device", token);
        if (IdempotencyKey is not null)
        {
            message.Headers.Add("X-Idempotency-Key", IdempotencyKey);
        }

        if (Body is not null)
        {
            message.Method = HttpMethod.Post;
            // JsonContent would be sent in chunks, which pretix reads as an empty body.
            message.Content = new StringContent(PretixJson.Write(Body), Encoding.UTF8, "application/json");
        }

        return message;
    }
}
