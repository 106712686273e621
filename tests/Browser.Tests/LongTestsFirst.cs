using Actors.Browser.Tests;
using Xunit.Sdk;
using Xunit.v3;

[assembly: TestCollectionOrderer(typeof(LongTestsFirst))]

namespace Actors.Browser.Tests;

/// <summary>Starts the slowest test classes first, so that the run does not end waiting for a single class.</summary>
public sealed class LongTestsFirst : ITestCollectionOrderer
{
    private static readonly string[] s_slowestTestClasses =
    [
        nameof(Administration.EveryPageTests),
        nameof(Tallying.FirefoxPairedPhonesTests),
        nameof(Tallying.ChromiumPairedPhonesTests),
        nameof(Tallying.BarcodeCameraTests),
        nameof(Tallying.WebKitTests),
        nameof(Notifications.RealPushTests),
        nameof(Printing.AnyFileTests),
        nameof(Tallying.ConferenceTests),
        nameof(Tallying.LinkedPhonesTests),
        nameof(Administration.SignInTests),
        nameof(Printing.KioskPrinterTests),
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
        var index = Array.FindIndex(s_slowestTestClasses, name =>
            collection.Contains($".{name}", StringComparison.Ordinal)
        );
        return index < 0 ? s_slowestTestClasses.Length : index;
    }
}
