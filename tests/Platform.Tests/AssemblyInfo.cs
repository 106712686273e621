using Actors.Platform.Tests.Auth;
using Actors.Platform.Tests.Privacy;

[assembly: AssemblyFixture(typeof(SharedApiFactory))]
[assembly: LongestTests(nameof(AccessTests), nameof(ConsoleHost), nameof(RetentionMarkerTests))]
