using System.Runtime.CompilerServices;
using Actors.Api.Notifications;
using Actors.Api.Printing;
using Actors.Api.Tallying;
using Actors.Printing.Tests.Api;

[assembly: LongestTests(PrintCollection.Name)]

namespace Actors.Printing.Tests;

/// <summary>Selects the modules that the tests of this project host.</summary>
internal static class TestSetup
{
    [ModuleInitializer]
    internal static void Initialize()
    {
        // Without the API's executable, PdfChecker starts this one as its worker.
        if (Environment.GetCommandLineArgs() is [_, PdfWorker.CommandName])
        {
            Environment.Exit(PdfWorker.Run());
        }

        TestProduct.Use(
            typeof(TestSetup).Assembly,
            [new TallyingApiModule(), new PrintingApiModule(), new NotificationsApiModule()]
        );
    }
}
