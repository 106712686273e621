using System.Runtime.CompilerServices;
using Actors.Api.Notifications;
using Actors.Notifications.Tests.Api;

[assembly: LongestTests(PushCollection.Name)]

namespace Actors.Notifications.Tests;

/// <summary>Selects the modules that the tests of this project host.</summary>
internal static class TestSetup
{
    [ModuleInitializer]
    internal static void Initialize() => TestProduct.Use(typeof(TestSetup).Assembly, [new NotificationsApiModule()]);
}
