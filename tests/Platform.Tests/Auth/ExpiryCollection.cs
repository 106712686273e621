namespace Actors.Platform.Tests.Auth;

/// <summary>The tests that share one <see cref="AdjustableClockApi"/>. They only move its clock forward.</summary>
[CollectionDefinition(Name)]
public sealed class ExpiryCollection : ICollectionFixture<AdjustableClockApi>
{
    public const string Name = "expiry";
}
