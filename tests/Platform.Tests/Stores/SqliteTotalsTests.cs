namespace Actors.Platform.Tests.Stores;

public sealed class SqliteTotalsTests : TotalsConformance<SqliteHarness>;
