namespace Actors.Notifications.Tests.Api;

/// <summary>The tests that share one <see cref="PushApi"/>.</summary>
[CollectionDefinition(Name)]
public sealed class PushCollection : ICollectionFixture<PushApi>
{
    public const string Name = "push";
}
