using System.Runtime.CompilerServices;
using Actors.Api.Meetings;
using Actors.Api.Notifications;
using Actors.Meetings.Tests.Api;

[assembly: LongestTests(MeetingCollection.Name)]

namespace Actors.Meetings.Tests;

/// <summary>Selects the modules that the tests of this project host.</summary>
internal static class TestSetup
{
    [ModuleInitializer]
    internal static void Initialize() =>
        TestProduct.Use(typeof(TestSetup).Assembly, [new MeetingsApiModule(), new NotificationsApiModule()]);
}
