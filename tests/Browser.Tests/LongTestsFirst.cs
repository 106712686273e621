using Actors.Browser.Tests;
using Xunit.Sdk;
using Xunit.v3;

// A browser test often waits for a timer of the page, so one test per core would leave the cores idle.
[assembly: CollectionBehavior(MaxParallelThreads = 5)]
[assembly: TestCollectionOrderer(typeof(LongTestsFirst))]

namespace Actors.Browser.Tests;

/// <summary>Starts the longest classes first, so that the run does not end with one of them alone.</summary>
public sealed class LongTestsFirst : ITestCollectionOrderer
{
    private static readonly string[] s_longest =
    [
        nameof(Tallying.FirefoxPairedPhonesTests),
        nameof(Tallying.ChromiumPairedPhonesTests),
        nameof(Notifications.RealPushTests),
        nameof(Printing.AnyFileTests),
        nameof(Tallying.LinkedPhonesTests),
        nameof(Administration.SignInTests),
        nameof(Printing.KioskPageTests),
        nameof(Tallying.OfflineTests),
        nameof(Tallying.CodesConsoleTests),
        nameof(Printing.PrintPageTests),
        nameof(Administration.ClusterConsoleTests),
        nameof(Webhooks.WebhookConsoleTests),
        nameof(Tallying.FirstEventTests),
        nameof(Tallying.ExitTests),
    ];

    public IReadOnlyCollection<TTestCollection> OrderTestCollections<TTestCollection>(
        IReadOnlyCollection<TTestCollection> testCollections
    )
        where TTestCollection : ITestCollection =>
        [.. testCollections.OrderBy(collection => GetRank(collection.TestCollectionDisplayName))];

    private static int GetRank(string collection)
    {
        var index = Array.FindIndex(s_longest, name => collection.Contains($".{name}", StringComparison.Ordinal));
        return index < 0 ? s_longest.Length : index;
    }
}
