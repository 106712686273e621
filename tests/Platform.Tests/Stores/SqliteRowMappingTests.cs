namespace Actors.Silo.Tests.Storage;

public sealed class SqliteRowMappingTests : RowMappingConformance<SqliteHarness>;
