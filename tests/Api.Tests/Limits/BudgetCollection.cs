namespace Actors.Api.Tests.Limits;

/// <summary>The tests that share one <see cref="BudgetApi"/>. They run one at a time.</summary>
[CollectionDefinition(Name)]
public sealed class BudgetCollection : ICollectionFixture<BudgetApi>
{
    public const string Name = "body budget";
}
