namespace Actors.Permits.Tests.Stores;

public sealed class SqliteFigureStoreTests : FigureStoreConformance<SqliteHarness>;
