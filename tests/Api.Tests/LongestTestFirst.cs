using Actors.Api.Tests;
using Xunit.Sdk;
using Xunit.v3;

[assembly: TestCollectionOrderer(typeof(LongestTestFirst))]

namespace Actors.Api.Tests;

/// <summary>Starts <see cref="Auth.AccessTests"/> first, so that the run does not end with it alone.</summary>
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
