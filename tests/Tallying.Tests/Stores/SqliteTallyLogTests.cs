namespace Actors.Tallying.Tests.Stores;

public sealed class SqliteTallyLogTests : TallyLogConformance<SqliteHarness>;
