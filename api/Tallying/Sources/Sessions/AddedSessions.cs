namespace Actors.Api.Tallying.Sources;

/// <summary>The result of adding sessions to an event.</summary>
/// <param name="Requested">All requested sessions, including those that already existed.</param>
/// <param name="Count">How many of them are new.</param>
internal sealed record AddedSessions(ListPage<EventSessionView> Requested, int Count)
{
    public static AddedSessions None { get; } = new(new([], 0), 0);

    public int ExistingCount => Requested.Total - Count;
}
