namespace Actors.Platform.Tests.Stores;

public sealed class SqliteHistoryTests : HistoryConformance<SqliteHarness>;
