namespace Actors.Platform.Tests.Limits;

/// <summary>The tests that share one <see cref="BodyBudgetFixture"/>. They run one at a time.</summary>
[CollectionDefinition(Name)]
public sealed class BodyBudgetCollection : ICollectionFixture<BodyBudgetFixture>
{
    public const string Name = "body budget";
}
