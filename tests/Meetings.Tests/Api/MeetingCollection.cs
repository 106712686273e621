namespace Actors.Meetings.Tests.Api;

/// <summary>The tests that share one <see cref="MeetingApi"/>.</summary>
[CollectionDefinition(Name)]
public sealed class MeetingCollection : ICollectionFixture<MeetingApi>
{
    public const string Name = "meetings";
}
