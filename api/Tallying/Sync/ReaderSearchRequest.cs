namespace Actors.Api.Tallying;

/// <summary>A reader's search for an attendee. It is sent as a body, because proxies log URLs.</summary>
/// <param name="Search">A whole email address or ticket number.</param>
internal sealed record ReaderSearchRequest(string Search)
{
    public const int MaxBytes = 4 << 10;
}
