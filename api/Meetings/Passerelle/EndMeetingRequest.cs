namespace Actors.Api.Meetings;

/// <summary>The optional request body for ending a meeting.</summary>
/// <param name="Close">The same as the query parameter, for workflows that put all their values in the body.</param>
internal sealed record EndMeetingRequest(bool? Close = null)
{
    public const int MaxBytes = 64 << 10;
}
