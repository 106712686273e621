namespace Actors.Printing.Tests.Api;

/// <summary>The tests that share one <see cref="PrintApi"/>. They run one at a time.</summary>
[CollectionDefinition(Name)]
public sealed class PrintCollection : ICollectionFixture<PrintApi>
{
    public const string Name = "printing";
}
