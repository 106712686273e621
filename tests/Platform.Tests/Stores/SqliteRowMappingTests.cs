namespace Actors.Platform.Tests.Stores;

public sealed class SqliteRowMappingTests : RowMappingConformance<SqliteHarness>;
