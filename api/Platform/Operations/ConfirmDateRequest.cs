namespace Actors.Api.Operations;

/// <summary>The date according to the caller.</summary>
/// <param name="Date">
/// Today's date, from another source than the server. It can differ by a day between time zones.
/// </param>
internal sealed record ConfirmDateRequest(DateOnly Date);
