namespace Actors.Platform.Tests.Stores;

public sealed class SqliteImportMemoryTests : ImportMemoryConformance<SqliteHarness>;
