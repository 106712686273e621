using Actors.Api.Tests;
using Xunit.Sdk;
using Xunit.v3;

[assembly: TestCollectionOrderer(typeof(LongestTestFirst))]

namespace Actors.Api.Tests;

/// <summary>Starts the longest collections first, so that none of them runs alone at the end.</summary>
public sealed class LongestTestFirst : ITestCollectionOrderer
{
    private static readonly string[] s_longest =
    [
        nameof(Auth.AccessTests),
        nameof(StaffConsole.ConsoleHost),
        Printing.PrintCollection.Name,
        Meetings.MeetingCollection.Name,
        Notifications.PushCollection.Name,
        nameof(Tallying.ImportTests),
        nameof(Privacy.RetentionMarkerTests),
    ];

    public IReadOnlyCollection<TTestCollection> OrderTestCollections<TTestCollection>(
        IReadOnlyCollection<TTestCollection> testCollections
    )
        where TTestCollection : ITestCollection =>
        [.. testCollections.OrderByDescending(collection => IsLong(collection.TestCollectionDisplayName))];

    /// <param name="name">The name of a collection, or "Test collection for Namespace.Class (id: …)".</param>
    private static bool IsLong(string name) =>
        s_longest.Any(longest => name == longest || name.Contains($".{longest} ", StringComparison.Ordinal));
}
