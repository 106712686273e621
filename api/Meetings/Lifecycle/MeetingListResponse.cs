namespace Actors.Api.Meetings;

/// <summary>One page of the list of meetings.</summary>
/// <param name="Items">The rows on this page.</param>
/// <param name="Total">The number of matching rows across all pages.</param>
/// <param name="CompleteFrom">
/// The first day from which no row or outcome has been deleted, or null if none ever was. The totals of
/// <c>GET /api/reports</c> keep what was deleted.
/// </param>
internal sealed record MeetingListResponse(IReadOnlyList<MeetingRowResponse> Items, int Total, DateOnly? CompleteFrom);
