using System.Reflection;
using Xunit.Sdk;
using Xunit.v3;

[assembly: TestCollectionOrderer(typeof(LongestTestFirst))]

namespace Actors.ApiKit;

/// <summary>Starts the longest collections first, so that none of them runs alone at the end.</summary>
public sealed class LongestTestFirst : ITestCollectionOrderer
{
    private static readonly string[] s_longest = typeof(LongestTestFirst)
        .Assembly.GetCustomAttribute<LongestTestsAttribute>()
        ?.Names
        ?? [];

    public IReadOnlyCollection<TTestCollection> OrderTestCollections<TTestCollection>(
        IReadOnlyCollection<TTestCollection> testCollections
    )
        where TTestCollection : ITestCollection =>
        [.. testCollections.OrderByDescending(collection => IsLong(collection.TestCollectionDisplayName))];

    /// <param name="name">The name of a collection, or "Test collection for Namespace.Class (id: …)".</param>
    private static bool IsLong(string name) =>
        s_longest.Any(longest => name == longest || name.Contains($".{longest} ", StringComparison.Ordinal));
}
