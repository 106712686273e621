using Actors.Api.Tests;
using Xunit.Sdk;
using Xunit.v3;

[assembly: TestCollectionOrderer(typeof(LongestTestFirst))]

namespace Actors.Api.Tests;

/// <summary>Starts the slow <see cref="Auth.AccessTests"/> first, so that other tests run alongside it.</summary>
public sealed class LongestTestFirst : ITestCollectionOrderer
{
    public IReadOnlyCollection<TTestCollection> OrderTestCollections<TTestCollection>(
        IReadOnlyCollection<TTestCollection> testCollections
    )
        where TTestCollection : ITestCollection =>
        [
            .. testCollections.OrderByDescending(collection =>
                collection.TestCollectionDisplayName.Contains($".{nameof(Auth.AccessTests)}", StringComparison.Ordinal)
            ),
        ];
}
