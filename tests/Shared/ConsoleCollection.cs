namespace Actors.ApiKit;

/// <summary>The tests that share a <see cref="ConsoleHost"/>. xunit needs this class in each test assembly.</summary>
[CollectionDefinition(nameof(ConsoleHost))]
public sealed class ConsoleCollection : ICollectionFixture<ConsoleHost>;
