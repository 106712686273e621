namespace Actors.Api.Tallying.Doors;

/// <summary>A reader's search for an attendee. It is sent as a body, because proxies log URLs.</summary>
/// <param name="Search">Three letters of a name, or a whole name, address, ticket number or booking ID.</param>
internal sealed record ReaderSearchRequest(string Search)
{
    public const int MaxBytes = 4 << 10;
}
