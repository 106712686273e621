namespace Actors.Api.Tallying;

/// <summary>A reader's search for an attendee. It is sent as a body, because proxies log URLs.</summary>
/// <param name="Search">At least three letters of a name, or a whole email address or ticket number.</param>
internal sealed record ReaderSearchRequest(string Search)
{
    public const int MaxBytes = 4 << 10;
}
